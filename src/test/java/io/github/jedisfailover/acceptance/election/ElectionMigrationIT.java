package io.github.jedisfailover.acceptance.election;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.leads;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.record;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.setting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.internal.monitor.wire.HelloCodec;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.RealSentinel;
import io.github.jedisfailover.testsupport.RealSentinels;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Clients move between node election and Sentinels or voters while the application writes. */
class ElectionMigrationIT {
  private final ElectionStage stage = new ElectionStage(2);
  private final RedisGroup group = stage.group();

  @AfterEach
  void close() {
    stage.close();
  }

  private static void awaitSuspension(RedisFailoverClient client) {
    eventually()
        .untilAsserted(
            () ->
                assertThat(client.health().reasons())
                    .anyMatch(r -> r.contains("node election is suspended")));
    assertThat(leads(client)).isFalse();
  }

  /** Kills the master, and starts it again once the client has moved on. */
  private void failOver(RedisFailoverClient client, Workload load) {
    load.awaitMore(20);
    RedisNode old = group.master();
    old.kill();
    RedisNode next = group.awaitMasterOtherThan(old);
    eventually().until(() -> Stage.knows(client.topology(), next));
    load.awaitMore(20);
    old.start("--replicaof", "127.0.0.1", "1");
    group.awaitInSync(next);
  }

  private static Workload increment(RedisFailoverClient client) {
    return Workload.start(
        "incr",
        1,
        (thread, turn) -> {
          client.incr("n");
          LockSupport.parkNanos(5_000_000); // The load is paced.
        });
  }

  private LocalMonitors voters() {
    LocalMonitors voters =
        LocalMonitors.builder(stage.servers())
            .downAfter(Duration.ofSeconds(1))
            .settings((config, voter) -> config.copies(1))
            .start();
    return voters.watch(LocalMonitors.NAME, group).awaitAgreement(group, group.master());
  }

  @Test
  void replicatedWritesSurviveAMigrationToVotersAndBack() {
    RedisFailoverClient client = stage.client(Map.of("copies", 1, "durability", "replicated"));
    stage.awaitHealthy(client);
    Workload load = increment(client);
    try (load) {
      load.awaitMore(20);
      try (LocalMonitors voters = voters()) {
        awaitSuspension(client);
        assertThatThrownBy(client::switchover).hasMessageContaining("manage this group");
        long term = record(group.replicas().get(0)).term();
        failOver(client, load);
        await().untilAsserted(() -> assertThat(voters.switches()).isNotEmpty());
        assertThat(record(group.master()).term()).as("no client has led meanwhile").isEqualTo(term);
      }
      List<String> replicas =
          group.replicas().stream().map(node -> node.info("server").get("run_id")).toList();
      eventually()
          .pollInterval(Duration.ofMillis(1))
          .until(() -> client.health().reasons().isEmpty());
      assertThat(group.nodes())
          .as("health is UP only after the leader has stored that both replicas have caught up")
          .anySatisfy(
              node -> assertThat(record(node).group().nodes().level()).containsAll(replicas));
      stage.awaitHealthy(client);
      assertThat(record(group.master()).master()).isEqualTo(group.master().address());
      failOver(client, load);
    }
    assertThat(load.failures()).isEmpty();
    assertThat(Long.parseLong(client.get("n")))
        .isBetween(load.answered(), load.answered() + load.unknown());
  }

  @Test
  void anOutdatedHelloMessageDoesNotReplaceTheMaster() {
    RedisFailoverClient client = stage.client();
    stage.awaitHealthy(client);
    RedisNode master = group.master();
    RedisNode replica = group.replicas().get(0);

    for (RedisNode named : List.of(master, replica)) { // The first message suspends the election.
      master.command(
          "PUBLISH",
          HelloCodec.CHANNEL,
          "127.0.0.1,1," + "a".repeat(40) + ",0,mymaster,127.0.0.1," + named.port() + ",0");
    }
    awaitSuspension(client);

    stage.awaitHealthy(client);
    assertThat(client.incr("n")).isEqualTo(1);
    assertThat(group.master()).isSameAs(master);
  }

  @Test
  void clientsFollowSentinelsUntilTheseAreStopped() {
    assumeTrue(RealSentinel.find().isPresent(), "needs redis-sentinel");
    RealSentinels sentinels = RealSentinels.start(stage.servers(), group, "");
    try (sentinels) {
      RedisFailoverClient client = stage.client();
      Workload load = increment(client);
      try (load) {
        awaitSuspension(client);
        load.awaitMore(20);
        RedisNode old = group.master();
        old.kill();
        RedisNode next = group.awaitMasterOtherThan(old);
        eventually().until(() -> Stage.knows(client.topology(), next));
        old.startAsReplicaOf(next);
        group.awaitInSync(next);
        assertThat(group.nodes()).allSatisfy(node -> assertThat(setting(node)).isEmpty());

        sentinels.close();
        stage.awaitHealthy(client);
        failOver(client, load);
      }
      assertThat(load.failures()).isEmpty();
    }
  }
}
