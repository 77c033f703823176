package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import org.junit.jupiter.api.Test;

/** A replica hangs during the failover of five nodes, whose writes need two replicas. */
class HungReplicaSimulationTest {
  private static final int DOWN_AFTER = 10_000;
  private static final int FAILOVER_TIMEOUT = 60_000;

  @Test
  void theOtherReplicasFollowTheNewMasterBeforeDownAfter() {
    Scene.play(
        new Setup(5, 2, DOWN_AFTER, 1, NodeData.AOF, true, true, ""),
        s -> {
          s.world.failoverTimeout = FAILOVER_TIMEOUT;
          s.startLeader();
          s.clock.run(3_000);
          s.once("MakeReplicaOf", connection -> s.stop(connection.node));
          s.crash(s.node(0));
          s.clock.run(4_000);

          assertThat(s.world.nodes)
              .filteredOn(node -> node.alive && node.stoppedUntil <= s.clock.now)
              .filteredOn(node -> !node.isMaster())
              .hasSize(2)
              .allMatch(replica -> replica.replication.up);
          s.node(0).start(0);
        });
  }
}
