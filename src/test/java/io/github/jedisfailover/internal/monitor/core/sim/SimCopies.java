package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Simulates writes that wait for replica acknowledgements. Checks that each master that the
 * monitors publish has all acknowledged writes.
 */
final class SimCopies {
  private record Written(SimRedis master, String process, Timeline line, long writes) {
    boolean isIn(DataSet data) {
      return Timeline.common(line, writes, data.line, data.writes) >= writes;
    }

    boolean wasLostInCrashOf(SimRedis node) {
      return node.reloads.stream().anyMatch(r -> isIn(r.before()) && !isIn(r.after()));
    }
  }

  private final SimWorld w;
  private final int needed;
  private final Map<SimMonitor, Written> waiting = new HashMap<>();
  private final List<Written> confirmed = new ArrayList<>();
  private final Map<SimRedis, DataSet> atPromotion = new HashMap<>();
  private long newestEpoch;
  private long electedAt;
  long confirmations;
  int promotions;

  SimCopies(SimWorld world, int needed) {
    this.w = world;
    this.needed = needed;
  }

  /** Sometimes pauses a leader between its election and its next action. */
  void elected(SimMonitor m) {
    electedAt = w.now;
    if (w.faults && w.random.nextInt(3) == 0) {
      int millis = 50 + w.random.nextInt(w.random.nextBoolean() ? 1_500 : 5_000);
      w.tell("%s is elected, and stands still for %d ms", m, millis);
      m.stalledUntil = w.now + millis;
    }
  }

  /** The node may crash and lose its disk before the leader publishes it. */
  void promoting(SimRedis node) {
    atPromotion.put(node, node.data.copy());
  }

  /** Called when a leader publishes a master to the clients in its process. */
  void published(SimRedis next, long epoch) {
    promotions++;
    w.tell("%s is published in epoch %d: %s", next, epoch, next.data);
    if (epoch > newestEpoch) {
      newestEpoch = epoch;
      // The promoted node may have restarted as a replica while the leader was paused.
      if (next.master() || next.startedAt <= electedAt) {
        check(
            next,
            next.alive ? next.data : atPromotion.getOrDefault(next, next.data),
            "was published");
      }
    }
  }

  /** Checks the pending writes and records new ones after each step of replication and writes. */
  void look() {
    waiting.values().forEach(this::acknowledgeIfReplicated);
    waiting.clear();
    for (SimMonitor m : w.monitors) {
      SimRedis node = w.takingWritesOf(m);
      if (node != null) {
        waiting.put(m, new Written(node, node.runId, node.data.line, node.data.writes));
      }
    }
  }

  private void acknowledgeIfReplicated(Written write) {
    SimRedis master = write.master();
    boolean there =
        master.alive
            && master.runId.equals(write.process())
            && master.master()
            && !master.frozen(w.now);
    int copies = 0;
    for (NodeAddress a : w.nodeOrder) {
      SimRedis r = w.nodes.get(a);
      boolean feeds = r.alive && master.address.equals(r.masterAddress) && r.copying.up;
      if (feeds && w.connected(r.address, master.address) && write.isIn(r.data)) {
        copies++;
      }
    }
    if (there && copies >= needed) {
      confirmations++;
      check(master, master.data, "confirms a write");
      confirmed.removeIf(c -> c.isIn(master.data) && c.line() == write.line());
      confirmed.add(write);
    }
  }

  private void check(SimRedis master, DataSet data, String what) {
    for (Written c : confirmed) {
      if (!c.isIn(data)) {
        throw new AssertionError(
            master
                + " "
                + what
                + " and lacks one that copies had confirmed: write "
                + c.writes()
                + " of "
                + c.master()
                + ", has "
                + data);
      }
    }
  }

  /** Whether each acknowledged write that no node has was lost in more crashes than it survives. */
  boolean areLostOnlyInCrashes() {
    return confirmed.stream()
        .filter(c -> w.nodes.values().stream().noneMatch(n -> c.isIn(n.data)))
        .allMatch(c -> w.nodes.values().stream().filter(c::wasLostInCrashOf).count() > needed);
  }

  /** Whether the master has all acknowledged writes. Called after the faults have ended. */
  boolean areAllIn(SimRedis master) {
    return confirmed.stream().allMatch(c -> c.isIn(master.data));
  }
}
