package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.HandFedSource;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.search.Query;

/**
 * Tests where the reads of modules go. No package has a current search module, so renamed commands
 * that accept any arguments stand in for the modules' commands.
 */
class ModuleReadsIT {
  private static final Map<String, String> STAND_INS =
      Map.of(
          "FT.SEARCH", "mget",
          "TOPK.LIST", "exists",
          "TDIGEST.QUANTILE", "sunion",
          "TS.RANGE", "sinter",
          "VSIM", "touch",
          "JSON.GET", "sdiff",
          "BF.EXISTS", "pfcount");
  private static final String SEARCH = "FT.SEARCH";
  private static final List<String> DIFFERING =
      List.of(SEARCH, "TOPK.LIST", "TDIGEST.QUANTILE", "TS.RANGE", "VSIM");

  private final RedisServers servers = RedisServers.open();
  private RedisGroup group;
  private RedisNode master;

  @BeforeEach
  void start() {
    String[] options =
        STAND_INS.entrySet().stream()
            .flatMap(e -> Stream.of("--rename-command", e.getValue(), e.getKey()))
            .toArray(String[]::new);
    group = new RedisGroup(Stream.generate(() -> servers.start(options)).limit(3).toList());
    master = group.nodes().get(0);
    replicas().forEach(node -> node.replicaOf(master));
    group.awaitInSync(master);
  }

  @AfterEach
  void close() {
    servers.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"replicaPreferred", "any", "lowestLatency"})
  void theMasterServesTheReadsThatCanDiffer(String policy) {
    try (RedisFailoverClient redis = client(policy)) {
      for (String name : DIFFERING) {
        assertThat(nodesOf(name, i -> redis.executeCommand(read(name, "key" + i, i))))
            .as(name)
            .containsExactly(master);
      }
      assertThat(nodesOf(SEARCH, i -> pipelined(redis, i))).containsExactly(master);
      assertThat(nodesOf(SEARCH, i -> iterated(redis, i))).containsExactly(master);
    }
  }

  @Test
  void theReplicasServeTheOtherReads() {
    try (RedisFailoverClient redis = client("replicaPreferred")) {
      for (String name : List.of("JSON.GET", "BF.EXISTS")) {
        assertThat(nodesOf(name, i -> redis.executeCommand(read(name, "key", i))))
            .isEqualTo(replicas());
      }
    }
  }

  @Test
  void replicasServeSearchesWhileTheMasterIsDown() {
    try (RedisFailoverClient redis = client("replicaPreferred")) {
      redis.executeCommand(read(SEARCH, "red", 0));
      master.kill();

      assertThat(nodesOf(SEARCH, i -> redis.executeCommand(read(SEARCH, "red", i)))).hasSize(1);
      assertThat(nodesOf(SEARCH, i -> iterated(redis, i))).isNotEmpty();
    }
  }

  @Test
  void withoutTheMasterOneReplicaServesAllPagesOfAQuery() {
    try (RedisFailoverClient redis = client("replica")) {
      Set<RedisNode> used = new HashSet<>();
      for (int query = 0; query < 12; query++) {
        String text = "@price:[0 " + query + "]";
        List<RedisNode> nodes = nodesOf(SEARCH, i -> redis.executeCommand(read(SEARCH, text, i)));
        assertThat(nodes).hasSize(1);
        used.addAll(nodes);
      }
      assertThat(used).containsExactlyInAnyOrderElementsOf(replicas());
      for (String name : DIFFERING) {
        assertThat(nodesOf(name, i -> redis.executeCommand(read(name, "text", i)))).hasSize(1);
      }
      assertThat(nodesOf(SEARCH, i -> pipelined(redis, i))).isEqualTo(replicas());
      assertThat(nodesOf(SEARCH, i -> iterated(redis, i))).isEqualTo(replicas());
    }
  }

  @Test
  void aSearchIterationIsNotFollowedByAnOlderRead() {
    master.command("SET", "order", "open");
    group.awaitReplicated();
    try (RedisFailoverClient redis = client("replicaPreferred")) {
      FaultStage.awaitStrongReads(redis, replicas().toArray(RedisNode[]::new));
      replicas().forEach(node -> node.command("CLIENT", "PAUSE", "600000", "WRITE"));
      master.command("SET", "order", "paid");

      iterated(redis, 0);

      assertThat(redis.get("order")).isEqualTo("paid");
    }
  }

  private static void pipelined(RedisFailoverClient redis, int page) {
    try (AbstractPipeline pipeline = redis.pipelined()) {
      pipeline.sendCommand(read(SEARCH, "red", page));
    }
  }

  /** Only the node matters, because Jedis cannot parse the stand-in's reply. */
  @SuppressWarnings("deprecation") // Applications still use this iteration.
  private static void iterated(RedisFailoverClient redis, int page) {
    assertThatThrownBy(redis.ftSearchIteration(10, "index", new Query("page" + page))::nextBatch)
        .isInstanceOf(NullPointerException.class);
  }

  private static CommandArguments read(String name, String query, int page) {
    return new CommandArguments(() -> name.getBytes(StandardCharsets.UTF_8))
        .addObjects("index", query, "LIMIT", page * 10, 10);
  }

  /** Returns the nodes that have served six reads. */
  private List<RedisNode> nodesOf(String name, IntConsumer read) {
    List<RedisNode> nodes = group.nodes().stream().filter(RedisNode::isAlive).toList();
    nodes.forEach(node -> node.command("CONFIG", "RESETSTAT"));
    IntStream.range(0, 6).forEach(read);
    return nodes.stream().filter(node -> node.calls(STAND_INS.get(name)) > 0).toList();
  }

  private List<RedisNode> replicas() {
    return group.nodes().subList(1, 3);
  }

  private RedisFailoverClient client(String policy) {
    return RedisFailoverClient.builder()
        .nodes(group.addresses())
        .source(HandFedSource.of(master, replicas().toArray(RedisNode[]::new)))
        .readFrom(ReadFrom.parse(policy))
        .build();
  }
}
