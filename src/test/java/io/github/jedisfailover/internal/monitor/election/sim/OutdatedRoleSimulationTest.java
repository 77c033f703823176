package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node 2 is the master, and the others restart with the roles from their command lines. */
class OutdatedRoleSimulationTest {
  private static final int NO_DISK = 0;
  private static final int SNAPSHOT = 1;
  private static final int AOF = 2;

  @ParameterizedTest
  @ValueSource(ints = {NO_DISK, SNAPSHOT})
  void theRunningMasterIsNotBlocked(int disk) {
    play(
        disk,
        s -> {
          s.node(0).data.save();
          s.clock.run(200);
          NodeData.Write write = s.node(2).data.write();
          restartOthers(s);
          s.awaitHealth();
          assertThat(s.world.master()).isSameAs(s.node(2));
          assertThat(s.node(0).data.has(write)).isTrue();
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {SNAPSHOT, AOF})
  void aNodeThatWasPromotedMeanwhileIsNotOverwritten(int disk) {
    play(
        disk,
        s -> {
          SimClient leader = s.world.clients.get(0);
          s.cut(s.node(2), s.node(1));
          s.clock.run(200);
          s.cut(s.node(2), s.node(0), leader);
          s.await("node 0 is promoted", () -> leader.master == s.node(0));
          s.clock.run(1_000);
          NodeData.Write write = s.node(0).data.write();
          s.node(0).data.save();
          SimClient next = restartOthers(s);
          s.clock.run(20_000);
          assertThat(s.node(0).data.has(write)).isTrue();
          assertThat(next.master == s.node(2) && next.hasWritableMaster()).isFalse();
          new Ending(s.world, Set.of(s.node(0), s.node(1))).awaitHealthOrOperator();
        });
  }

  private static void play(int disk, Consumer<Scene> script) {
    Scene.play(
        new Setup(3, 0, Scene.DOWN_AFTER, 1, disk, true, false, ""),
        s -> {
          s.switchOver(s.startLeader(), s.node(2));
          s.await("the switchover is committed", () -> s.world.master() == s.node(2));
          s.clock.run(3_000);
          script.accept(s);
        });
  }

  /** Afterwards only node 2 has a register, and the new client remembers nothing. */
  private static SimClient restartOthers(Scene s) {
    s.world.clients.get(0).crash(true);
    s.crash(s.node(0), s.node(1));
    s.node(0).start(0);
    s.node(1).start(0);
    s.world.nodes.forEach(Host::mend);
    s.await("node 1 follows node 0", () -> s.node(1).replication.up);
    return s.startClient();
  }
}
