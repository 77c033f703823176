package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The master and a replica are recreated from snapshots, and the originals end only later. */
class AbandonedNodesSimulationTest {

  @Test
  void strictClientsWaitWhileOnlyAbandonedNodesHaveAnAcknowledgedWrite() {
    ElectionWorld world = play(1, s -> s.clock.run(500));

    assertThat(world.count(Tally.OPERATOR_WITH_STRICT)).isOne();
    assertThat(world.count(Tally.WRITES_ON_NO_DISK)).isOne();
  }

  @Test
  void theSnapshotOfAnAbandonedNodeCountsAsARestoredDisk() {
    ElectionWorld world =
        play(
            0,
            s -> {
              s.switchOver(s.world.clients.get(0), s.node(1));
              s.await("the switchover is stored", () -> s.world.master() == s.node(1));
              s.clock.run(300);
            });

    assertThat(world.count(Tally.OUTDATED_FILES)).isOne();
  }

  private static ElectionWorld play(int copies, Consumer<Scene> afterSnapshots) {
    Scene s =
        new Scene(
            new Setup(
                3,
                copies,
                Scene.DOWN_AFTER,
                1,
                NodeData.AOF,
                true,
                true,
                "",
                Setup.Naming.WITHOUT_ROLE));
    s.world.strict = true;
    SimClient first = s.startLeader();
    s.clock.run(3_000);
    s.cut(s.node(2), first, s.node(0));
    List<SimNode> successors = List.of(abandon(s, s.node(0)), abandon(s, s.node(1)));

    afterSnapshots.accept(s);

    first.crash(true);
    s.world.abandoned.end(s::crash);
    s.node(2).mend();
    successors.forEach(node -> node.start(0));
    s.startClient();
    new Ending(s.world, new HashSet<>(s.world.nodes)).awaitHealthOrOperator();
    return s.world;
  }

  private static SimNode abandon(Scene s, SimNode node) {
    SimNode successor = new Moves(s.world).abandon(node);
    s.world.abandoned.add(node, successor);
    return successor;
  }
}
