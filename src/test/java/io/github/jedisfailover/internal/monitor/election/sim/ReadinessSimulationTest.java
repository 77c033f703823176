package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.wire.HelloCodec;
import io.github.jedisfailover.testsupport.Seeds;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An operator restarts the next node once the last one has synchronized and all clients are
 * healthy. A follower alone does not suffice, because it lags by one heartbeat.
 */
class ReadinessSimulationTest {
  private static final int LATENCIES = 40;

  @Test
  @Tag("random")
  void aGroupIsHealthyOnlyAfterTheRestartedMasterCountsForAFailover() {
    Seeds.simulation(75, 80)
        .run(seed -> play(3, 1, (seed + 1) / 2, s -> restartMaster(s, seed % 2 == 1)));
  }

  @Test
  @Tag("random")
  void anObstacleRemainsUntilAFailoverIsPossibleAlthoughHealthAlsoReportsAnAbsentMember() {
    Seeds.simulation(35, 40)
        .run(seed -> play(5, 2, seed, ReadinessSimulationTest::restartReplicaBesideAbsentMember));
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

  /** Consecutive variants try each latency, and then start again with other random delays. */
  private static void play(int nodes, int copies, long variant, Consumer<Scene> script) {
    int latency = 1 + Math.floorMod(variant - 1, LATENCIES);
    Setup setup = new Setup(nodes, copies, Scene.DOWN_AFTER, latency, 1, true, true, "");
    Scene.play(setup, 1 + Math.floorDiv(variant - 1, LATENCIES), script);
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
    SimNode former = s.node(0);
    former.crash(true);
    s.await("a failover", () -> leader.master != former && leader.hasWritableMaster());
    former.start(0);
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
