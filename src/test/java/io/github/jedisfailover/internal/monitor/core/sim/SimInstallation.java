package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.Random;

/** How the servers of a group are installed: their version, what they store, how soon they feed. */
final class SimInstallation {
  private static final int SIX = 6;
  private static final int SEVEN = 7;

  private SimInstallation() {}

  /** Mostly all the same. */
  static void of(SimWorld w) {
    Random dice = w.random;
    int version = dice.nextBoolean() ? SIX : SEVEN;
    boolean delayed = dice.nextInt(3) > 0;
    SimDisk.Kind kind = kind(dice);
    boolean files = dice.nextInt(4) > 0;
    boolean byCommand = !files && dice.nextBoolean(); // the next process is a master
    for (NodeAddress a : w.nodeOrder) {
      SimRedis node = w.nodes.get(a);
      node.version = version;
      node.hasFile = files;
      if (byCommand) {
        node.forgetMaster();
      }
      node.disk.kind = dice.nextInt(8) == 0 ? kind(dice) : kind;
      if (node.master()) {
        node.disk.save(node.data);
      } else {
        node.disk.received(node.data);
      }
      feedAfter(node, delayed, dice);
      w.tell(
          "%s: Redis %d, %s, feeds after %d ms%s",
          node, version, node.disk.kind, node.copyMillis, files ? "" : ", no file");
    }
  }

  static SimDisk.Kind kind(Random dice) {
    return SimDisk.Kind.values()[dice.nextInt(SimDisk.Kind.values().length)];
  }

  /**
   * From 7.0 on a master waits for more replicas first.
   *
   * @param delayed {@code repl-diskless-sync-delay} is as it comes
   */
  private static void feedAfter(SimRedis node, boolean delayed, Random dice) {
    node.copyMillis =
        node.version >= SEVEN && delayed ? 4_900 + dice.nextInt(1_000) : 300 + dice.nextInt(200);
  }

  /** The next version, with the same files. */
  static void upgrade(SimRedis node, Random dice) {
    node.version++;
    feedAfter(node, true, dice);
  }
}
