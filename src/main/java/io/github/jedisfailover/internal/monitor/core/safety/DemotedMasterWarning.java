package io.github.jedisfailover.internal.monitor.core.safety;

import io.github.jedisfailover.internal.monitor.core.decision.MasterTable;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import org.jspecify.annotations.NullMarked;

/**
 * Logs that another party has made the running master a replica, and how the monitor ends that
 * state. An operator who imports data in this way must learn that the import has ended.
 */
@NullMarked
public final class DemotedMasterWarning {
  private DemotedMasterWarning() {}

  /**
   * Called after the master's INFO. The warning waits for the hello of another monitor's
   * switchover, and for the second command of a manual promotion.
   */
  public static void read(CoreState s, Group g) {
    WatchedNode m = g.master();
    if (!isDemoted(g)
        || g.failover().handover() != null
        || g.promotionSeen()
        || m.info().inFailover()) {
      return;
    }
    boolean hasSuccessor =
        g.term().decision().row() == MasterTable.Row.PROMOTED_ELSEWHERE
            || g.replicas.values().stream().anyMatch(r -> r.usable() && r.reportsMaster());
    if (!hasSuccessor && s.now - m.progress().roleSince() >= Times.HELLO_DELAY_BOUND) {
      warnOnce(s, g);
    }
  }

  /** Called when {@code REPLICAOF NO ONE} is sent to the next master. */
  public static void promoting(CoreState s, Group g, WatchedNode next) {
    if (!isDemoted(g) || isManualPromotion(g, next)) {
      return;
    }
    warnOnce(s, g);
    NodeAddress master = g.master().address();
    NodeAddress upstream = g.master().info().masterAddress();
    s.logWarning(
        g,
        next == g.master()
            ? "Ending the replication of master %s from %s with REPLICAOF NO ONE, so that it accepts writes again"
                .formatted(master, upstream)
            : "Ending the replication of the group through master %s from %s by promoting %s"
                .formatted(master, upstream, next.address()));
  }

  /** With {@code copies}, the command also goes to a node that an operator has promoted. */
  private static boolean isManualPromotion(Group g, WatchedNode next) {
    boolean promoted = next.reportsMaster() || next.status(g.record()).wasDetachedAfterPromotion();
    return promoted && next.address().equals(g.master().info().masterAddress());
  }

  private static void warnOnce(CoreState s, Group g) {
    if (g.master().progress().reportDemotion()) {
      s.logWarning(
          g,
          "Master %s has been made a replica of %s, so no node accepts writes. The monitors will end that replication if they can promote a node"
              .formatted(g.master().address(), g.master().info().masterAddress()));
    }
  }

  /** A restarted or detached master has its own messages. */
  private static boolean isDemoted(Group g) {
    WatchedNode m = g.master();
    return m.hasFreshInfo()
        && !m.info().master()
        && m.info().masterAddress() != null
        && !m.isDetached()
        && g.record().accepts(m.runId());
  }
}
