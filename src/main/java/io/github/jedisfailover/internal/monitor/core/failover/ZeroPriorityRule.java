package io.github.jedisfailover.internal.monitor.core.failover;

import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * With {@code copies}, a failover chooses by offsets, and priorities only break ties. An operator
 * who gives every replica {@code replica-priority 0} still prevents it, as with Redis Sentinel.
 */
@NullMarked
final class ZeroPriorityRule {
  private ZeroPriorityRule() {}

  /**
   * Whether the group must wait for its master. A master that has restarted or is a replica cannot
   * simply continue, so the failover decides then.
   */
  static boolean forbidsFailover(Group g) {
    WatchedNode master = g.master();
    if (g.hasUnacceptedMaster() || master.info() != null && !master.reportsMaster()) {
      return false;
    }
    List<WatchedNode> members = g.replicas.values().stream().filter(WatchedNode::member).toList();
    return !members.isEmpty() && members.stream().allMatch(ZeroPriorityRule::isExcluded);
  }

  /** A failover that has begun to detach the replicas is completed. */
  private static boolean isExcluded(WatchedNode replica) {
    return replica.info() != null
        && !replica.reportsMaster()
        && !replica.isDetached()
        && replica.info().priority() == 0;
  }
}
