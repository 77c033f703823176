package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.HandFedSource;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.SharedCounts;
import io.github.jedisfailover.testsupport.Waits;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.UnifiedJedis;

/** The key selects the node of a read whose order depends on the server process. */
class HashOrderIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"replica", "replicaPreferred", "any"})
  void allClientsAndFormsOfAReadUseOneNode(String policy) {
    HandFedSource reversed = HandFedSource.of(stage.master, stage.two, stage.one);
    try (RedisFailoverClient first = client(policy);
        RedisFailoverClient second =
            stage.client(b -> b.source(reversed).readFrom(ReadFrom.parse(policy)))) {
      List<UnifiedJedis> readers =
          List.of(first, second, first.session(), second.within(Waits.DEFAULT));
      Set<RedisNode> used = new HashSet<>();
      for (int i = 0; i < 12; i++) {
        String key = "größe:" + i;
        List<RedisNode> nodes = nodesOf(() -> readers.forEach(reader -> readHash(reader, key)));
        assertThat(nodes).hasSize(1);
        used.addAll(nodes);
      }
      assertThat(used).hasSize("any".equals(policy) ? 3 : 2);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"replicaPreferred", "any"})
  void theMasterServesTheListsOfFieldsAndValuesWhileItResponds(String policy) {
    try (RedisFailoverClient redis = client(policy)) {
      Runnable reads = () -> IntStream.range(0, 12).forEach(i -> readLists(redis, "hash:" + i));
      assertThat(nodesOf(reads)).containsExactly(stage.master);

      stage.master.kill();

      assertThat(nodesOf(reads)).containsExactly(stage.one, stage.two);
    }
  }

  private static void readLists(UnifiedJedis redis, String key) {
    redis.hkeys(key);
    redis.hvals(key);
    try (AbstractPipeline pipeline = redis.pipelined()) {
      pipeline.hvals(key);
    }
  }

  private static void readHash(UnifiedJedis redis, String key) {
    redis.hgetAll(key.getBytes(StandardCharsets.UTF_8));
    redis.hgetAll(key);
    redis.executeCommand(
        new CommandArguments(() -> "hgetall".getBytes(StandardCharsets.UTF_8)).add(key));
  }

  @Test
  @NeedsRedis7("EVAL_RO")
  void aScriptThatReadsAnUnchangedSetKeepsItsOrder() {
    String[] set = IntStream.range(0, 1_000).mapToObj(i -> "m" + i).toArray(String[]::new);
    stage.master.command("SADD", set);
    stage.syncReplicas();
    try (RedisFailoverClient redis = client("replicaPreferred")) {
      String script = "return redis.call('SMEMBERS', KEYS[1])";
      Supplier<Object> read = () -> redis.evalReadonly(script, List.of(set[0]), List.of());

      assertThat(Stream.generate(read).limit(6).distinct().count()).isOne();
    }
  }

  @Test
  void otherReadsAndPipelinesStillTakeTurns() {
    try (RedisFailoverClient redis = client("replicaPreferred")) {
      Runnable pipeline =
          () -> {
            try (AbstractPipeline reads = redis.pipelined()) {
              reads.hgetAll("hash");
            }
          };
      for (Runnable read : List.of(pipeline, () -> redis.hget("hash", "field"))) {
        assertThat(nodesOf(() -> IntStream.range(0, 4).forEach(i -> read.run()))).hasSize(2);
      }
    }
  }

  @Test
  void aThreadWithMonotonicReadsStaysWithItsReplica() {
    SharedCounts counts = new SharedCounts();
    try (RedisFailoverClient redis =
        stage.client(b -> b.consistency(Consistency.MONOTONIC).metrics(counts))) {
      // A connection that opens after a read may lead to a restarted server, so the master can
      // serve
      // the next read. The shared connection opens during the first reads.
      counts.repeatUntilShared(() -> redis.hgetAll("first"));

      assertThat(nodesOf(() -> IntStream.range(0, 20).forEach(i -> redis.hgetAll("user:" + i))))
          .hasSize(1);
    }
  }

  @Test
  void theOtherReplicaIsTheFallback() {
    try (RedisFailoverClient redis = client("replicaPreferred")) {
      RedisNode own = nodesOf(() -> redis.hgetAll("hash")).get(0);
      own.kill();

      assertThat(nodesOf(() -> redis.hgetAll("hash")))
          .containsExactly(own.equals(stage.one) ? stage.two : stage.one);
    }
  }

  /** Returns the nodes that have served these reads of hashes. */
  private List<RedisNode> nodesOf(Runnable reads) {
    List<RedisNode> nodes =
        Stream.of(stage.master, stage.one, stage.two).filter(RedisNode::isAlive).toList();
    nodes.forEach(node -> node.command("CONFIG", "RESETSTAT"));
    reads.run();
    return nodes.stream()
        .filter(n -> Stream.of("hkeys", "hvals", "hgetall", "hget").anyMatch(c -> n.calls(c) > 0))
        .toList();
  }

  private RedisFailoverClient client(String policy) {
    return stage.client(b -> b.readFrom(ReadFrom.parse(policy)));
  }
}
