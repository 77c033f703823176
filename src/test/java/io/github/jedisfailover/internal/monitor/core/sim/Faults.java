package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** What can go wrong next. */
final class Faults {
  private Faults() {}

  static void one(SimWorld w, Random dice) {
    SimMonitor m = w.monitors.get(dice.nextInt(w.monitors.size()));
    SimRedis any = w.nodes.get(w.nodeOrder.get(dice.nextInt(w.nodeOrder.size())));
    switch (dice.nextInt(10)) {
      case 0, 1 -> kill(w, master(w, any), 1_000 + dice.nextInt(12_000));
      case 2 -> freeze(w, master(w, any), 500 + dice.nextInt(8_000));
      case 3 -> kill(w, any, 500 + dice.nextInt(6_000));
      case 4 -> {
        if (m.alive) {
          w.tell("%s is killed", m);
          w.crash(m);
          w.at(500 + dice.nextInt(5_000), () -> w.restart(m));
        }
      }
      case 5 -> stall(w, m, 100 + dice.nextInt(6_000));
      case 6 -> isolate(w, m.address, 1_000 + dice.nextInt(10_000));
      case 7 -> isolate(w, any.address, 1_000 + dice.nextInt(10_000));
      case 8 -> refuse(w, master(w, any), dice);
      default -> split(w, dice);
    }
  }

  /** A firewall does not let some monitors to this node, or none. */
  private static void refuse(SimWorld w, SimRedis node, Random dice) {
    int millis = 200 + dice.nextInt(6_000);
    boolean all = dice.nextBoolean();
    for (SimMonitor m : w.monitors) {
      if (all || dice.nextBoolean()) {
        w.tell("%s is refused at %s for %d ms", m, node, millis);
        w.refuse(m.address, node.address, millis);
      }
    }
  }

  private static void freeze(SimWorld w, SimRedis node, int millis) {
    w.tell("%s stands still for %d ms", node, millis);
    node.frozenUntil = w.now + millis;
  }

  private static void stall(SimWorld w, SimMonitor m, int millis) {
    w.tell("%s stands still for %d ms", m, millis);
    m.stalledUntil = w.now + millis;
  }

  private static SimRedis master(SimWorld w, SimRedis otherwise) {
    return w.nodes.values().stream()
        .filter(n -> n.alive && n.master())
        .findFirst()
        .orElse(otherwise);
  }

  private static void kill(SimWorld w, SimRedis node, long millis) {
    if (node.alive) {
      w.tell("%s is shut down: %s", node, node.data);
      node.end(w.now, true);
      w.at(millis, () -> start(w, node));
    }
  }

  static void start(SimWorld w, SimRedis node) {
    if (!node.alive) {
      node.start(w.now);
      String role = node.master() ? "a master" : "a replica of " + node.masterAddress;
      w.tell("%s starts as %s: %s", node, role, node.data);
    }
  }

  static void isolate(SimWorld w, NodeAddress a, long millis) {
    w.tell("%s reaches nobody for %d ms", a, millis);
    everybody(w).stream().filter(b -> !b.equals(a)).forEach(b -> w.cut(a, b, millis));
  }

  static void split(SimWorld w, Random dice) {
    List<NodeAddress> left = new ArrayList<>();
    List<NodeAddress> right = new ArrayList<>();
    everybody(w).forEach(a -> (dice.nextBoolean() ? left : right).add(a));
    long millis = 1_000 + dice.nextInt(10_000);
    w.tell("%s and %s do not reach each other for %d ms", left, right, millis);
    left.forEach(a -> right.forEach(b -> w.cut(a, b, millis)));
  }

  private static List<NodeAddress> everybody(SimWorld w) {
    List<NodeAddress> all = new ArrayList<>(w.nodeOrder);
    w.monitors.forEach(m -> all.add(m.address));
    return all;
  }
}
