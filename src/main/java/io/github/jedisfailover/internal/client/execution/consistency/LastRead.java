package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.client.lag.Position;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.lag.Proofs;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.topology.NodeAddress;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Records where a thread with monotonic reads read last. The thread stays on that node, or moves to
 * a node that has everything the thread may have seen. Not thread-safe: each thread has its own.
 */
@NullMarked
final class LastRead {
  private @Nullable NodeAddress node; // Null before the first read.
  private long endedNanos;
  private @Nullable Position position;

  /** Returns when the last read ended, or {@link LastWriteTimes#NEVER}. */
  long endedNanos() {
    return endedNanos;
  }

  boolean isNone() {
    return node == null;
  }

  /** Forgets the last read, so that the next one may use any node. */
  void leave() {
    node = null;
  }

  /**
   * Records a completed read.
   *
   * @param reached the position of a master, which is ahead of all replicas; null for a replica
   */
  void move(NodeAddress to, long nowNanos, @Nullable Position reached) {
    node = to;
    endedNanos = nowNanos;
    position = reached;
  }

  /** Returns whether this connection leads to the server process that served the last read. */
  boolean isKept(NodeAddress other, NodeConnection connection) {
    return isNone() || isAt(other) && connection.wasOpenAt(endedNanos);
  }

  /** Returns whether an offset check on this node can succeed. */
  boolean mayMove(NodeAddress to, Proofs proofs) {
    return isNone() || isAt(to) || position != null || proofs.knowsMasterSince(endedNanos);
  }

  private boolean isAt(NodeAddress other) {
    return other.equals(node);
  }

  /**
   * Returns whether a node has everything that the last read may have seen.
   *
   * @param proof what the node's own {@code INFO} reply proves; null if it proves nothing
   */
  boolean isIn(Progress progress, Proofs.@Nullable Standing proof) {
    return position != null
        ? progress.contains(position)
        : proof != null && proof.proven() && proof.provenNanos() - endedNanos >= 0;
  }
}
