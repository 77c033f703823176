package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A client that receives no heartbeats does not abort the reads at a replica that is only busy. */
class BusyReplicaSimulationTest {
  @Test
  void aNewClientKeepsAReplicaThatMissesOneSurvey() {
    Scene.play(
        3,
        s -> {
          s.stop(s.startLeader());
          SimClient client = s.startClient();
          s.await("the first topology", () -> client.readableReplicas == 2);
          s.stop(s.node(2));
          s.clock.run(500);
          assertThat(client.readableReplicas).isEqualTo(2);
        });
  }

  @Test
  void replicasThatStaySilentAreRemovedWithoutALeader() {
    Scene.play(
        3,
        s -> {
          SimClient client = s.startLeader();
          s.stop(s.node(1));
          s.stop(s.node(2));
          s.clock.run(15_000);
          assertThat(client.readableReplicas).isZero();
        });
  }
}
