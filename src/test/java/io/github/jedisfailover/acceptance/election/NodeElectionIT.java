package io.github.jedisfailover.acceptance.election;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.leads;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.exceptions.SwitchoverFailedException;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Clients that the nodes elect replace a failed master, whichever of them run at the time. */
class NodeElectionIT {
  private static final Map<String, String> ASYNC = Map.of("durability", "async");

  /** With this setting, only the detection of a crash can lead to a failover within the test. */
  private static final Map<String, String> PATIENT = Map.of("downAfter", "10m");

  private final ElectionStage stage = new ElectionStage(2);
  private final RedisGroup group = stage.group();
  private final RedisNode master = group.master();

  @AfterEach
  void close() {
    stage.close();
  }

  private void write(RedisFailoverClient client) {
    client.set("before", "kept");
    group.awaitReplicated();
  }

  private void assertFailedOver(RedisFailoverClient... clients) {
    RedisNode next = group.awaitMasterOtherThan(master);
    for (RedisFailoverClient client : clients) {
      eventually().until(() -> Stage.knows(client.topology(), next));
      client.incr("after");
      assertThat(client.get("before")).isEqualTo("kept");
    }
    assertThat(next.command("GET", "after")).isEqualTo(Integer.toString(clients.length));
  }

  @Test
  @Tag("quick")
  void aCrashedMasterIsReplacedAndRejoins() {
    RedisFailoverClient[] clients = {stage.client(PATIENT), stage.client(PATIENT)};
    stage.awaitHealthy(clients);
    write(clients[1]);

    master.kill();
    assertFailedOver(clients);

    RedisNode next = group.master();
    master.start();
    group.awaitInSync(next);
    stage.awaitHealthy(clients);
    assertThat(next.configuration()).doesNotContain("replicaof");
  }

  @Test
  void aFollowerTakesOverIfTheLeaderAndTheMasterFailTogether() {
    RedisFailoverClient leader = stage.client(PATIENT);
    RedisFailoverClient follower = stage.client(PATIENT);
    stage.awaitHealthy(leader, follower);
    write(follower);

    leader.close();
    master.kill();

    assertFailedOver(follower);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aMasterThatCrashedWhileNoClientRanIsReplacedAtTheNextStart(int copies) {
    Map<String, ?> settings = Map.of("downAfter", "10m", "copies", copies);
    try (RedisFailoverClient first = stage.client(settings)) {
      stage.awaitHealthy(first);
      write(first);
    }
    master.kill();
    // Voting monitors do not treat a link that has been down this long as evidence of a crash.
    eventually().until(() -> group.replicas().stream().allMatch(r -> linkDownSeconds(r) >= 3));

    assertFailedOver(stage.client(settings));
  }

  private static long linkDownSeconds(RedisNode replica) {
    return Long.parseLong(
        replica.info("replication").getOrDefault("master_link_down_since_seconds", "0"));
  }

  @Test
  void aFrozenMasterIsReplacedAndFencedWritesContinue() {
    RedisFailoverClient client = stage.client(Map.of("durability", "fenced"));
    stage.awaitHealthy(client);
    write(client);

    master.freeze();
    assertFailedOver(client);

    RedisNode next = group.master();
    master.thaw();
    group.awaitInSync(next);
    stage.awaitHealthy(client);
  }

  @Test
  void aMasterThatRejectsANewLeaderIsNotReplaced() {
    try (RedisFailoverClient first = stage.client()) {
      stage.awaitHealthy(first);
    }
    try (Jedis admin = new Jedis(master.address().host(), master.port());
        LogLines log = LogLines.from(Level.WARN)) {
      admin.configSet("maxclients", "1");
      stage.client();

      eventually().until(() -> !log.with("It is alive and is not replaced").isEmpty());

      assertThat(admin.info("replication")).contains("role:master", "connected_slaves:2");
    }
  }

  @Test
  void aFollowerSwitchesOver() {
    RedisFailoverClient leader = stage.client(PATIENT);
    RedisFailoverClient follower = stage.client(PATIENT);
    stage.awaitHealthy(leader, follower);
    write(leader);
    RedisNode target = group.replicas().get(1);

    follower.switchover(target.address());

    assertThat(group.awaitMasterOtherThan(master)).isSameAs(target);
    assertFailedOver(leader, follower);
    stage.awaitHealthy(leader, follower);
    // The leader answers INPROG until it has seen that the replicas follow the new master.
    eventually()
        .untilAsserted(
            () ->
                assertThatThrownBy(() -> leader.switchover(new NodeAddress("127.0.0.1", 2)))
                    .isInstanceOf(SwitchoverFailedException.class)
                    .hasMessageContaining("NOGOODSLAVE"));
  }

  @Test
  void theLeaderAppliesTheCopiesSettingOfAnotherClient() {
    RedisFailoverClient leader = stage.client(ASYNC);
    stage.awaitHealthy(leader);
    assertThatThrownBy(() -> leader.durable().set("k", "v"))
        .hasMessageContaining("requires 'copies'");

    RedisFailoverClient durable = stage.client(Map.of("copies", 1, "durability", "replicated"));
    durable.set("before", "kept");
    stage.awaitHealthy(leader, durable);
    assertThat(record(master).copies()).isEqualTo(1);

    master.kill();
    assertFailedOver(leader, durable);
  }

  @Test
  void withoutAMajorityAsyncClientsKeepUsingTheMaster() {
    RedisFailoverClient running = stage.client(ASYNC);
    stage.awaitHealthy(running);
    List<RedisNode> replicas = group.replicas();

    replicas.forEach(RedisNode::kill);

    eventually()
        .untilAsserted(
            () ->
                assertThat(running.health().reasons())
                    .anyMatch(r -> r.startsWith("No failover is possible")));
    assertThat(leads(running)).isFalse();
    assertThat(running.incr("n")).isEqualTo(1);
    RedisFailoverClient started = stage.client(ASYNC);
    assertThat(started.incr("n")).isEqualTo(2);

    replicas.forEach(replica -> replica.startAsReplicaOf(master));
    stage.awaitHealthy(running, started);
  }

  @Test
  void aMasterThatRestartedEmptyWhileNoClientRanDoesNotOverwriteItsReplicas() {
    try (RedisFailoverClient first = stage.client()) {
      stage.awaitHealthy(first);
      write(first);
    }
    master.kill();
    master.start("--replicaof", "127.0.0.1", "1");

    RedisFailoverClient client = stage.client();

    assertThat(client.incr("after")).isEqualTo(1);

    assertThat(client.get("before")).isEqualTo("kept");
    group.awaitInSync(group.awaitMasterOtherThan(master));
    stage.awaitHealthy(client);
  }

  @Test
  void aSwitchoverIsSavedEvenIfItsClientExitsAtOnce() {
    RedisNode target = group.replicas().get(0);
    target.command("CONFIG", "REWRITE");
    try (RedisFailoverClient client = stage.client()) {
      stage.awaitHealthy(client);
      client.switchover(target.address());
    }
    assertThat(target.configuration()).doesNotContain("replicaof");
  }

  @Test
  void aSwitchoverToANonMemberReplicaIsSaved() {
    RedisNode target = stage.servers().start();
    target.replicaOf(master);
    eventually().until(() -> target.isInSyncWith(master.address()));
    target.command("CONFIG", "REWRITE");
    try (RedisFailoverClient client = stage.client()) {
      eventually()
          .until(
              () ->
                  client.topology().current().replicas().stream()
                          .filter(NodeView::fitForReads)
                          .count()
                      == 3);
      client.switchover(target.address());
    }
    assertThat(target.configuration()).doesNotContain("replicaof");
  }

  @Test
  void replicasThatAreNotConfiguredDoNotCountForTheMajority() {
    List<RedisNode> readers = Stream.generate(() -> stage.servers().start()).limit(3).toList();
    readers.forEach(reader -> reader.replicaOf(master));
    eventually().until(() -> readers.stream().allMatch(r -> r.isInSyncWith(master.address())));
    RedisFailoverClient client = stage.client(Map.of("durability", "fenced"));
    eventually().until(() -> client.topology().current().replicas().size() == 5);
    write(client);

    readers.forEach(RedisNode::kill);
    master.kill();

    assertFailedOver(client);
  }

  @Test
  void aGroupRestartsFromFilesThatNameAReplacedNode() {
    RedisNode removed = group.replicas().get(0);
    RedisNode kept = group.replicas().get(1);
    try (RedisFailoverClient first = stage.client()) {
      stage.awaitHealthy(first);
      write(first); // A master that has never replicated anything would wait for the absent node.
      group.nodes().forEach(node -> node.command("CONFIG", "REWRITE"));
    }
    removed.kill();
    RedisNode added = stage.servers().start();
    added.replicaOf(master);
    kept.restart();
    master.restart();

    RedisFailoverClient client =
        stage.client(Map.of("nodes", List.of(master.address(), kept.address(), added.address())));

    assertThat(client.incr("after")).isEqualTo(1);
    assertThat(client.get("before")).isEqualTo("kept");
    assertThat(record(kept).members().all())
        .contains(added.address())
        .doesNotContain(removed.address());
  }

  @Test
  void aNodeIsReplacedByANewOne() {
    RedisFailoverClient client = stage.client(Map.of("copies", 1));
    stage.awaitHealthy(client);
    write(client);
    RedisNode removed = group.replicas().get(0);
    RedisNode kept = group.replicas().get(1);

    removed.kill();
    RedisNode added = stage.servers().start();
    added.replicaOf(master);
    client.settings().nodes(master.address(), kept.address(), added.address());

    eventually()
        .untilAsserted(
            () -> {
              assertThat(record(master).members().all())
                  .containsExactlyInAnyOrder(master.address(), kept.address(), added.address());
              assertThat(record(master).group().attached())
                  .containsExactlyInAnyOrder(kept.address(), added.address());
              assertThat(client.health().reasons()).isEmpty();
            });
    master.kill();
    eventually().until(() -> !Stage.knows(client.topology(), master));
    assertThat(client.durable().incr("after")).isEqualTo(1);
    assertThat(client.get("before")).isEqualTo("kept");
  }
}
