package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.Random;

/** Chooses the version, persistence and full resynchronization delay of each server. */
final class SimInstallation {
  private static final int SIX = 6;
  private static final int SEVEN = 7;

  private SimInstallation() {}

  /** Configures the nodes at random. In most runs, all nodes get the same settings. */
  static void of(SimWorld w) {
    Random dice = w.random;
    int version = dice.nextBoolean() ? SIX : SEVEN;
    boolean delayed = dice.nextInt(3) > 0;
    SimDisk.Kind kind = kind(dice);
    boolean files = dice.nextInt(4) > 0;
    boolean byCommand = !files && dice.nextBoolean(); // Each node restarts as a master.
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
      chooseFullSyncTime(node, delayed, dice);
      w.tell(
          "%s: Redis %d, %s, feeds after %d ms%s",
          node, version, node.disk.kind, node.copyMillis, files ? "" : ", no file");
    }
  }

  static SimDisk.Kind kind(Random dice) {
    return SimDisk.Kind.values()[dice.nextInt(SimDisk.Kind.values().length)];
  }

  /**
   * Sets the duration of a full resynchronization. Since Redis 7.0, a master first waits for more
   * replicas.
   *
   * @param delayed whether {@code repl-diskless-sync-delay} has its default value
   */
  private static void chooseFullSyncTime(SimRedis node, boolean delayed, Random dice) {
    node.copyMillis =
        node.version >= SEVEN && delayed ? 4_900 + dice.nextInt(1_000) : 300 + dice.nextInt(200);
  }

  /** Upgrades the node to the next version and keeps its files. */
  static void upgrade(SimRedis node, Random dice) {
    node.version++;
    chooseFullSyncTime(node, true, dice);
  }
}
