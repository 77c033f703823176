package io.github.jedisfailover.internal.client.execution.route;

import io.github.jedisfailover.internal.client.execution.failure.NodeFault;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import java.util.ArrayList;
import java.util.List;

/**
 * A node as a call sees it: its pool and, for a replica, its breaker.
 *
 * @param pool lends the connections
 * @param breaker keeps reads away while the node is sick; {@code null} for a master, which nothing
 *     can stand in for
 * @param delays counts the quick reads of a replica
 */
public record Lane(NodePool pool, NodeBreaker breaker, ReadDelays delays) {
  static Lane to(NodeView node, NodePool pool) {
    return new Lane(
        pool,
        node.role() == NodeRole.MASTER ? null : new NodeBreaker(pool.toString()),
        new ReadDelays());
  }

  public boolean admits() {
    return breaker == null || !pool.evidence().isUnresponsive() && breaker.admits();
  }

  /** The node answered, if only with an error. */
  public void answered() {
    if (breaker != null) {
      breaker.answered();
      pool.evidence().ranCommand();
    }
  }

  /** The call that was let in says nothing of the node. */
  public void released() {
    if (breaker != null) {
      breaker.released();
    }
  }

  public void failed(Throwable failure, NodeFault why) {
    if (breaker != null) {
      breaker.failed(failure, why == NodeFault.GONE);
    }
  }

  /** Returns whether nothing but its breaker speaks against the node. */
  public boolean seemsFree() {
    return !pool.evidence().isUnresponsive() && !pool.evidence().hasAbandonedRead();
  }

  /** A master that runs an expensive read of this client does not count as unresponsive. */
  public boolean isUnresponsiveMaster() {
    return breaker == null && pool.evidence().isUnresponsive() && !pool.evidence().isBusy();
  }

  /** Returns a longer copy, so that a call without failures needs no lists of its own. */
  public List<Lane> addedTo(List<Lane> others) {
    List<Lane> all = new ArrayList<>(others);
    all.add(this);
    return all;
  }

  public boolean isReplica() {
    return breaker != null;
  }

  /** A replica that answers, if only late, or would if we had a connection left. */
  public boolean isReplicaThatIsThere() {
    return breaker != null && !breaker.isGone();
  }
}
