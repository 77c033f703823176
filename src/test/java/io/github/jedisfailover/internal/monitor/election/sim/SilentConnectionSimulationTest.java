package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A connection of the leader stays open, but delivers no replies. */
class SilentConnectionSimulationTest {
  /** Voters replace a silent connection only if it is older than 15 s. */
  private static final int CONNECTION_AGE = 16_000;

  @Test
  void theOnlyClientReconnectsAsSoonAsTheReplicasHaveReachedTheMaster() {
    Scene.play(
        3,
        s -> {
          SimClient leader = s.startLeader();
          s.clock.run(CONNECTION_AGE);
          List<SimConnection> silent =
              leader.connections.stream()
                  .filter(c -> c.node == s.node(0) && !c.name.isEmpty())
                  .toList();
          assertThat(silent).hasSize(1);
          silent.get(0).requests.heldUntil = s.clock.now + 60_000;

          s.clock.run(2 * Scene.DOWN_AFTER);

          assertThat(leader.connections).doesNotContainAnyElementsOf(silent);
          assertThat(leader.master).isSameAs(s.node(0));
          assertThat(leader.status.readiness().limits()).isEmpty();
        });
  }

  @Test
  void aReplicaThatPausesForLessThanDownAfterStillCountsForAFailover() {
    Scene.play(
        new Setup(5, 1, 8_000, 1, 1, true, true, ""),
        s -> {
          SimClient leader = s.startLeader();
          s.clock.run(CONNECTION_AGE);
          s.stop(s.node(4));

          s.clock.run(7_000);

          assertThat(leader.status.readiness().obstacles()).isEmpty();
        });
  }
}
