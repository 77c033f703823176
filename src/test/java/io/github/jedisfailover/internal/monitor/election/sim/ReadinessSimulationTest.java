package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.wire.HelloCodec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An operator restarts the next node once the last one has synchronized and all clients are
 * healthy. A follower alone does not suffice, because it lags by one heartbeat.
 */
class ReadinessSimulationTest {
  @Test
  void aGroupIsHealthyOnlyAfterTheRestartedMasterCountsForAFailover() {
    for (int i = 0; i < 80; i++) {
      boolean newLeader = i % 2 == 0;
      Scene.play(
          new Setup(3, 1, Scene.DOWN_AFTER, 1 + i / 2, 1, true, true, ""),
          s -> restartMaster(s, newLeader));
    }
  }

  @Test
  void anObstacleRemainsUntilTheCommitAlthoughHealthAlsoReportsAnAbsentMember() {
    for (int latency = 1; latency <= 40; latency++) {
      Scene.play(
          new Setup(5, 2, Scene.DOWN_AFTER, latency, 1, true, true, ""),
          ReadinessSimulationTest::restartReplicaBesideAbsentMember);
    }
  }

  @ParameterizedTest(name = "the leader is frozen: {0}")
  @ValueSource(booleans = {false, true})
  void anObstacleRemainsWhileTheLeaderChanges(boolean frozen) {
    Scene.play(
        3,
        1,
        s -> {
          SimClient leader = s.startLeader();
          List<SimClient> others = List.of(s.startClient(), s.startClient());
          s.awaitHealth();
          s.stop(s.node(2));
          s.clock.run(2 * Scene.DOWN_AFTER);

          if (frozen) {
            s.stop(leader);
          } else {
            leader.crash(true);
          }

          for (int millis = 0; millis < 8_000; millis++) {
            assertThat(others).noneMatch(c -> c.status.readiness().obstacles().isEmpty());
            s.clock.run(1);
          }
          assertThat(others).anyMatch(c -> c.status.leads());
          s.node(2).mend();
          s.await(
              "the obstacle is gone",
              () -> others.stream().allMatch(c -> c.status.readiness().equals(Readiness.FULL)));
        });
  }

  @Test
  void anObstacleThatHasEndedUnderSentinelsDoesNotReturn() {
    Scene.play(
        3,
        s -> {
          SimClient client = s.startLeader();
          s.stop(s.node(2));
          s.await("there is an obstacle", () -> !client.status.readiness().obstacles().isEmpty());
          String hello =
              "10.0.1.1,26379,%s,0,%s,10.0.0.0,6379,0".formatted("a".repeat(40), Setup.GROUP);
          client.feed(new ElectionInput.Message(s.node(0).address, HelloCodec.CHANNEL, hello));
          s.await("node election is suspended", () -> client.status.managed());

          s.node(2).mend();
          s.await("the Sentinel is gone", () -> !client.status.managed());

          assertThat(client.status.readiness().obstacles()).isEmpty();
        });
  }

  private static void restartReplicaBesideAbsentMember(Scene s) {
    SimClient leader = s.startLeader();
    SimNode replica = s.node(3);
    s.stop(s.node(4));
    replica.crash(true);
    s.clock.run(2 * Scene.DOWN_AFTER);
    assertThat(leader.status.readiness().obstacles()).isNotEmpty();

    replica.start(0);
    s.await("the obstacle is gone", () -> leader.status.readiness().obstacles().isEmpty());

    assertThat(leader.status.readiness().limits()).isNotEmpty();
    assertThat(s.world.records.committed.group().nodes().level()).contains(replica.runId);
  }

  private static void restartMaster(Scene s, boolean newLeader) {
    SimClient first = s.startLeader();
    s.node(0).data.save();
    s.clock.run(3_000);
    if (newLeader) {
      first.crash(true);
    }
    SimNode former = s.node(0);

    s.restart(former, "");
    SimClient client = s.startClient();
    s.await(
        "the node has synchronized and no client reports a problem",
        () ->
            client.master != former
                && client.hasWritableMaster()
                && former.replication.up
                && s.world.clients.stream()
                    .allMatch(c -> c.status.readiness().equals(Readiness.FULL)));
    assertThat(s.world.records.committed.group().nodes().level()).contains(former.runId);
  }
}
