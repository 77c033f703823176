package io.github.jedisfailover.internal.monitor.core.durability;

import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.SyncReplicaSet;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import org.jspecify.annotations.NullMarked;

/**
 * Which replicas had all of their master's data at some moment since they were started. Only those
 * prove anything about writes that copies have confirmed: one that was started anew may have lost
 * what it had confirmed before.
 */
@NullMarked
public final class CaughtUpRule {
  private final CoreState s;

  public CaughtUpRule(CoreState state) {
    this.s = state;
  }

  /** After an INFO of any node. */
  public void read(Group g) {
    if (g.settings.copies() == 0 || s.tilt || !g.isMasterInUse()) {
      return;
    }
    SyncReplicaSet a = g.attachments();
    String id = g.master().info().data().history();
    boolean changed = !id.equals(a.history);
    a.history = id;
    for (WatchedNode r : g.replicas.values()) {
      changed |= r.info() != null && isLevel(g.master(), r) && a.level.add(r.runId());
    }
    if (changed) {
      s.persist(); // Only a running master can show it, and all monitors may restart after it
      // fails.
    }
  }

  /** Nothing that it holds is proven yet. */
  public static boolean isAwaited(Group g, WatchedNode r) {
    return g.settings.copies() > 0 && !g.attachments().level.contains(r.runId());
  }

  /**
   * Whether its next word, or the master's, may prove it: until then no failover can rely on it.
   */
  public static boolean isAwaitedSoon(Group g, WatchedNode n) {
    return g.settings.copies() > 0
        && (n == g.master()
            ? g.replicas.values().stream().anyMatch(r -> isAwaitedSoon(g, r))
            : n.follows(g.master().address()) && isAwaited(g, n));
  }

  /** What the master had when it was asked, and the replica's process was there already. */
  private static boolean isLevel(WatchedNode master, WatchedNode r) {
    Data m = master.info().data();
    boolean wasThere = master.process().answered() > r.progress().masterAsked();
    return wasThere
        && r.follows(master.address())
        && !r.info().syncing()
        && r.info().data().sameHistory(m)
        && r.info().data().offset() >= m.offset();
  }

  /** The next master is known: those that hold as much as it does begin level with it. */
  public static void promoted(Group g) {
    g.attachments().history = g.failover().promoted().info().data().history();
    g.attachments().level.add(g.failover().chosen().info().runId());
    if (g.failover().handover() != null && g.failover().handover().steppedDown) {
      g.attachments().level.add(g.failover().handover().runId);
    }
    InfoReport next = g.failover().detached(g.failover().promoted());
    for (WatchedNode r : g.replicas.values()) {
      boolean told =
          next != null && g.failover().detached(r) != null && r != g.failover().promoted();
      if (told && g.failover().detached(r).data().covers(next.data())) {
        g.attachments().level.add(r.runId());
      }
    }
  }
}
