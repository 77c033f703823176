package io.github.jedisfailover.acceptance.election;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.Release;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** All nodes restart without election state, and a late node delays the first election. */
class BeforeFirstElectionIT {
  private static final String KEY = "key";
  private static final String[] DETACHED = {"--replicaof", "127.0.0.1", "1"};

  private final ElectionStage stage = new ElectionStage(3);
  private final RedisNode master = stage.group().master();
  private final List<RedisNode> replicas = stage.group().replicas();
  private final RedisNode late = replicas.get(2);

  @AfterEach
  void close() {
    stage.close();
  }

  @Test
  void aMasterInUseKeepsItsWritesAlthoughTheLateReplicaHasANewerSnapshot() {
    restartMasterWithOlderSnapshotThan(late);
    replicas.subList(0, 2).forEach(this::startInSync);
    RedisFailoverClient client = clientWithoutLeader();
    client.set(KEY, "written without a leader");

    delayFullSynchronizations(2);
    late.startAsReplicaOf(master);

    stage.awaitHealthy(client);
    assertThat(client.get(KEY)).isEqualTo("written without a leader");
  }

  @Test
  void aReplicaWithANewerSnapshotThatWasNeverMissingReplacesTheMaster() {
    Release.assume7(master, "replication history after a restart as master");
    RedisNode ahead = replicas.get(1);
    restartMasterWithOlderSnapshotThan(ahead);
    startInSync(replicas.get(0));
    ahead.start(DETACHED);
    RedisFailoverClient client = clientWithoutLeader();

    delayFullSynchronizations(60);
    ahead.replicaOf(master);
    eventually().until(() -> "2".equals(master.info("replication").get("connected_slaves")));
    late.startAsReplicaOf(master);

    stage.awaitHealthy(client);
    assertThat(client.get(KEY)).isEqualTo("newer");
  }

  @Test
  void aMasterWithoutReplicasIsNotUsedWhileAReplicaNamesTheMissingNode() {
    stage.group().nodes().forEach(RedisNode::kill);
    master.start("--appendonly", "yes");
    replicas.get(0).startAsReplicaOf(late);

    assertThatThrownBy(() -> stage.builder().startTimeout(Duration.ofSeconds(2)).build().close())
        .hasMessageContaining("no master found");
  }

  @Test
  void theErrorForARestartedMasterWarnsAgainstPromotingIt() {
    master.kill();
    master.start(DETACHED);

    assertThatThrownBy(() -> stage.builder().startTimeout(Duration.ofSeconds(8)).build().close())
        .hasMessageContainingAll("can overwrite newer data", "settle");
  }

  @Test
  void aClientWhoseNodesHaveAllRestartedFindsTheUnlistedMember() {
    try (RedisFailoverClient first = stage.client()) {
      stage.awaitHealthy(first);
      first.set(KEY, "saved");
      // A loading server answers after every 2 MB, which is not configurable in Redis 6.2.
      IntStream.range(0, 100).forEach(i -> first.set(KEY + i, "x".repeat(200_000)));
    }
    String group = ElectionStage.record(late).groupId();
    stage.group().awaitReplicated();
    master.command("CONFIG", "SET", "rdbcompression", "no");
    master.command("SAVE");
    List<RedisNode> listed = List.of(master, replicas.get(0), replicas.get(1));
    listed.forEach(RedisNode::kill);
    replicas.subList(0, 2).forEach(replica -> replica.startAsReplicaOf(master));

    String[] nodes = listed.stream().map(n -> n.address().toString()).toArray(String[]::new);
    try (RedisFailoverClient client =
        stage.builder().nodes(nodes).startTimeout(Duration.ZERO).build()) {
      master.start("--key-load-delay", "50000");

      assertThat(client.get(KEY)).isEqualTo("saved");
      eventually()
          .untilAsserted(() -> assertThat(ElectionStage.record(master).groupId()).isEqualTo(group));
    }
  }

  private void restartMasterWithOlderSnapshotThan(RedisNode ahead) {
    master.command("SET", KEY, "older");
    stage.group().awaitReplicated();
    stage.group().nodes().forEach(node -> node.command("SAVE"));
    master.command("SAVE"); // No replica may be ahead because of a replicated PING.
    master.command("SET", KEY, "newer");
    stage.group().awaitReplicated();
    ahead.command("SAVE");
    stage.group().nodes().forEach(RedisNode::kill);
    master.start("--save", "3600", "1"); // Only in a persistent group does a snapshot count.
  }

  private void startInSync(RedisNode replica) {
    replica.startAsReplicaOf(master);
    eventually().until(() -> replica.isInSyncWith(master.address()));
  }

  /**
   * Returns a client that has known the master for longer than voters wait for a node. With durable
   * writes, it would wait for the late node, as {@link FirstRewriteIT} shows.
   */
  private RedisFailoverClient clientWithoutLeader() {
    RedisFailoverClient client = stage.client(Map.of("durability", "async"));
    eventually().during(Duration.ofMillis(1_500)).until(() -> !ElectionStage.leads(client));
    return client;
  }

  /** As with Redis' default, a replica then keeps its data until the leader has examined it. */
  private void delayFullSynchronizations(int seconds) {
    master.command("CONFIG", "SET", "repl-diskless-sync", "yes");
    master.command("CONFIG", "SET", "repl-diskless-sync-delay", Integer.toString(seconds));
  }
}
