package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.topology.NodeAddress;

/**
 * Simulates the applications. Each writes to the master that its embedded monitor has published,
 * and only to the server process that this monitor knows. An operator writes to a manually promoted
 * node.
 */
final class SimClients {

  /** The number of the application that writes to a foreign server. */
  private static final int FOREIGN = 3;

  private final SimWorld w;

  /** The most recently promoted node, to which an operator writes while no monitor runs. */
  SimRedis byHand;

  SimClients(SimWorld world) {
    this.w = world;
  }

  void write() {
    for (SimMonitor m : w.monitors) {
      SimRedis node = m.alive && !m.stalled(w.now) ? w.nodes.get(m.master()) : null;
      if (node != null && w.connected(m.address, node.address) && m.admits(node)) {
        w.names.checkNotForeign(m, node, "used as the master");
        write(node, m.index, false);
      }
    }
    if (byHand != null && w.monitors.stream().noneMatch(m -> m.alive)) {
      write(byHand, 0, true);
    }
    for (NodeAddress a : w.nodeOrder) {
      if (w.nodes.get(a).foreign) {
        write(w.nodes.get(a), FOREIGN, false);
      }
    }
  }

  private void write(SimRedis node, int application, boolean byOperator) {
    boolean takes = node.alive && node.master() && !node.frozen(w.now) && !node.loading(w.now);
    if (takes && w.now >= node.pausedUntil) {
      int id = (int) (w.now * Workload.IDS_PER_SECOND / 1_000) + application;
      node.data.write(id);
      node.retention.used();
      if (application != FOREIGN) {
        w.audit.acknowledged(node, id, byOperator);
      }
    }
  }
}
