package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The default {@code copies} does not promote a replica that is known to lack data. */
class OutdatedReplicasSimulationTest {
  @ParameterizedTest(name = "an async client has led before: {0}")
  @ValueSource(booleans = {false, true})
  void staleReplicasDoNotOverwriteAMasterThatReturns(boolean upgraded) {
    Scene s =
        new Scene(
            new Setup(3, upgraded ? 0 : 1, Scene.DOWN_AFTER, 1, NodeData.AOF, true, true, ""));
    SimClient first = upgraded ? s.startLeader() : null;
    s.clock.run(1_000);
    List<SimNode> replicas = List.of(s.node(1), s.node(2));
    for (SimNode replica : replicas) {
      replica.replication.lacksMasterauth = true;
      replica.replication.killLink();
    }
    NodeData.Write ofAnotherProgram = s.node(0).data.write();
    s.clock.run(120_000);
    if (upgraded) {
      first.crash(true);
    }
    s.world.hasDefaultCopies = true;
    s.startClient();
    s.clock.run(20_000);

    s.crash(s.node(0));
    s.clock.run(20_000);
    replicas.forEach(replica -> replica.replication.lacksMasterauth = false);
    s.node(0).start(0);
    s.awaitHealth();

    assertThat(s.world.master().data.keeps(ofAnotherProgram)).isTrue();
  }

  @Test
  void aRestartedReplicaIsNotTakenForTheMasterWhoseNameItReceives() {
    Scene s =
        new Scene(
            new Setup(3, 1, Scene.DOWN_AFTER, 1, 1, true, true, "", Setup.Naming.WITHOUT_ROLE));
    s.world.hasDefaultCopies = true;
    s.world.addClient(List.of(s.node(0).name, s.node(1).address, s.node(2).address), true);
    s.clock.run(10_000);
    s.cut(s.node(0), s.node(2));
    s.clock.run(1_000);

    s.node(0).crash(true);
    s.node(1).crash(true);
    s.node(1).start(0);
    s.world.dns.set(s.node(0).name, s.node(1).address, s.clock.now);
    s.clock.run(20_000);

    assertThat(s.world.master()).isSameAs(s.node(0));
  }
}
