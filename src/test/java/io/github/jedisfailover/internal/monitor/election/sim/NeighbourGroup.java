package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import java.util.List;

/** A second group with the same name, whose restarted nodes receive the first group's addresses. */
final class NeighbourGroup {
  /** The election state with which its nodes restart, after a client has adopted them. */
  static final List<String> FILES = adopt();

  private NeighbourGroup() {}

  private static List<String> adopt() {
    SimClock clock = new SimClock(-1);
    ElectionWorld world =
        new ElectionWorld(clock, new Setup(3, 0, 2_000, 1, NodeData.AOF, true, true, ""), null);
    world.addClient(world.names(), false);
    clock.run(5_000);
    for (SimNode node : world.nodes) {
      node.crash(true);
      node.start(0);
    }
    return world.nodes.stream().map(node -> node.setting).toList();
  }
}
