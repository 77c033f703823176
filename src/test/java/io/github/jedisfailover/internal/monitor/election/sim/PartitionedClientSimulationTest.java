package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A client reaches only the master, so it has neither heartbeats nor a majority of the nodes. */
class PartitionedClientSimulationTest {
  @Test
  void theClientFollowsAFailoverAndNeverReturnsToTheFormerMaster() {
    Scene.play(
        3,
        s -> {
          s.startLeader();
          SimClient client = s.startClient();
          s.awaitHealth();
          s.cut(client, s.node(0), s.node(1), s.node(2));
          s.node(0).crash(true);
          s.await("a replica is promoted", () -> s.world.master() != s.node(0));
          SimNode next = s.world.master();
          client.mend();
          next.mend();

          s.await("the client follows", () -> client.master == next && client.hasWritableMaster());

          s.cut(client, next);
          s.clock.run(5_000);
          assertThat(client.master).isSameAs(next);
          s.node(0).start(0);
        });
  }

  @Test
  void theClientUsesARestartedMasterThatTheLeaderHasAccepted() {
    Scene.play(
        3,
        s -> {
          SimClient leader = s.startLeader();
          SimClient client = s.startClient();
          s.awaitHealth();
          s.cut(client, s.node(1), s.node(2));
          s.node(0).data.save();
          s.restart(s.node(0), "");
          s.await("the leader accepts the master", leader::hasWritableMaster);
          assertThat(leader.master).isSameAs(s.node(0));

          s.await("the client uses the master", client::hasWritableMaster);
        });
  }
}
