package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.client.lag.Position;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.lag.Proofs;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.topology.NodeAddress;
import org.jspecify.annotations.NullMarked;

/**
 * Where a thread has read last, for one whose reads never go back in time: it stays there, or goes
 * where nothing is missing that it may have seen. Not thread-safe: one per thread.
 */
@NullMarked
final class LastRead {
  private NodeAddress node; // null before the first read
  private long endedNanos;
  private Position position;

  boolean isNone() {
    return node == null;
  }

  /** The next read may see anything. */
  void leave() {
    node = null;
  }

  /**
   * @param reached of a master, which is further than any replica; {@code null} of a replica
   */
  void move(NodeAddress to, long nowNanos, Position reached) {
    node = to;
    endedNanos = nowNanos;
    position = reached;
  }

  /** Whether the read at the far end of this connection can see no less than the last one. */
  boolean isKept(NodeAddress other, NodeConnection connection) {
    return isNone() || isAt(other) && connection.wasOpenAt(endedNanos);
  }

  /** Whether it may be worth asking another node. */
  boolean mayMove(NodeAddress to, Proofs proofs) {
    return isNone() || isAt(to) || position != null || proofs.knowsMasterSince(endedNanos);
  }

  private boolean isAt(NodeAddress other) {
    return other.equals(node);
  }

  /**
   * Whether a node has all that may have been seen.
   *
   * @param proof what its own answer proves, {@code null} for nothing
   */
  boolean isIn(Progress said, Proofs.Standing proof) {
    return position != null
        ? said.contains(position)
        : proof != null && proof.proven() && proof.provenNanos() - endedNanos >= 0;
  }
}
