package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.election.register.LeaderConnection;
import java.util.HashMap;
import java.util.Map;

/** Checks that a deposed leader can change nothing at a node that its successor has read. */
final class FenceCheck {
  /** The name of the connections of {@code LeaderlessDetachment} begins with the lowest rank. */
  private static final String WITHOUT_LEAD = LeaderConnection.NAME + "2";

  private final ElectionWorld world;

  /** The connection that has last read a node's register as part of a seizure. */
  private final Map<SimNode, SimConnection> holders = new HashMap<>();

  /** The highest term whose core has read or changed a node, in any of the node's processes. */
  private final Map<SimNode, Long> terms = new HashMap<>();

  FenceCheck(ElectionWorld world) {
    this.world = world;
  }

  void read(SimConnection connection) {
    if (connection.hasListed) {
      connection.hasListed = false;
      holders.put(connection.node, connection);
    }
  }

  void look(SimNode node, long term) {
    terms.merge(node, term, Math::max);
  }

  void checkHolder(SimConnection connection, Object command) {
    world.check(
        holders.get(connection.node) == connection,
        "FENCE: %s of %s runs at %s, which another connection has seized since",
        command,
        connection.client,
        connection.node);
  }

  /** Without the lead, a client may only detach a replica. */
  void checkOrder(SimConnection connection, long term, Object order) {
    checkHolder(connection, order);
    if (connection.name.startsWith(WITHOUT_LEAD)) {
      world.check(
          order instanceof CoreAction.Detach && !connection.node.isMaster(),
          "FENCE: %s runs at %s without a leader",
          order,
          connection.node);
      return;
    }
    long latest = terms.getOrDefault(connection.node, 0L);
    world.check(
        term >= latest || !world.keepsCommits(),
        "FENCE: %s of term %d runs after the leader of term %d has read the node",
        order,
        term,
        latest);
    look(connection.node, term);
  }
}
