package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import java.util.List;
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
  void noClientUsesARestartedMasterWhoseAcceptanceIsNotCommitted() {
    Scene.play(
        3,
        s -> {
          SimClient leader = s.startLeader();
          SimClient running = s.startClient();
          s.awaitHealth();
          SimNode master = s.node(0);
          s.cut(running, s.node(1), s.node(2));
          master.data.save();
          s.restart(master, "");
          s.world.trap =
              (connection, command) -> {
                if (accepts(leader.sentRegister, master)) {
                  s.cut(leader, s.node(1), s.node(2));
                }
              };
          s.await("the master stores the record", () -> accepts(master.setting, master));
          leader.crash(false);
          SimClient starting = s.startClient();
          s.cut(starting, s.node(1), s.node(2));

          s.clock.run(6_000);

          assertThat(s.world.records.committed.masterRunId()).isNotEqualTo(master.runId);
          assertThat(List.of(running, starting)).noneMatch(SimClient::hasWritableMaster);
        });
  }

  private static boolean accepts(String register, SimNode master) {
    ElectionRecord record = Register.parse(register).record();
    return record != null && record.masterRunId().equals(master.runId);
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
