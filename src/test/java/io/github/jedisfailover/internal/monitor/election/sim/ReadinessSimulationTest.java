package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import org.junit.jupiter.api.Test;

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
