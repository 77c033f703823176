package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.stream.Stream;

/** The conditions that must hold after all faults have ended. */
final class DataGoals {
  private final SimWorld w;

  DataGoals(SimWorld world) {
    this.w = world;
  }

  /** Whether all clients use one master, and every node of the group replicates from it. */
  boolean whole() {
    SimRedis master = master();
    return master != null && ours().stream().allMatch(n -> n == master || follows(n, master));
  }

  private static boolean follows(SimRedis node, SimRedis master) {
    return master.address.equals(node.masterAddress)
        && (node.copying.up || node.version < master.version);
  }

  /** Returns the master that all clients write to, or {@code null} if there is no such node. */
  SimRedis master() {
    SimRedis master = w.takingWritesOf(w.monitors.get(0));
    return w.monitors.stream().allMatch(m -> w.takingWritesOf(m) == master) ? master : null;
  }

  private List<SimRedis> ours() {
    return w.nodeOrder.stream().map(w.nodes::get).filter(n -> !n.foreign && n.alive).toList();
  }

  /** Whether the monitors report that clients wait, or report each node that is left out. */
  boolean told() {
    SimRedis master = master();
    if (master == null) {
      return remarks()
          .anyMatch(t -> t.contains("lients") && t.contains(" wait") || t.contains("role master"));
    }
    return ours().stream()
        .filter(n -> n != master && !follows(n, master))
        .allMatch(n -> isReported(n) || n.copying.up && isReported(w.nodes.get(n.masterAddress)));
  }

  private boolean isReported(SimRedis node) {
    return remarks().anyMatch(t -> t.contains(node.address + " is not made a replica"));
  }

  private Stream<String> remarks() {
    return w.monitors.stream().flatMap(this::remarks);
  }

  private Stream<String> remarks(SimMonitor m) {
    Stream<String> status =
        m.core.view(w.now + m.skew).master(SimWorld.GROUP).stream()
            .map(CoreView.Master::readiness)
            .flatMap(r -> Stream.concat(r.obstacles().stream(), r.limits().stream()));
    return Stream.concat(m.notes.stream(), status);
  }

  String describe() {
    StringBuilder text = new StringBuilder();
    for (SimMonitor m : w.monitors) {
      text.append("\n  clients of ").append(m).append(" write to ").append(m.master());
      text.append(", epoch ").append(m.masterEpoch());
    }
    for (NodeAddress a : w.nodeOrder) {
      SimRedis n = w.nodes.get(a);
      text.append("\n  ").append(n).append(n.foreign ? ", foreign" : "").append(": ");
      text.append(n.data).append(n.master() ? ", master" : ", replica of " + n.masterAddress);
      text.append(n.copying.up ? ", in sync" : "").append(n.alive ? "" : ", down");
    }
    return text.toString();
  }
}
