package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.lag.Proofs;
import io.github.jedisfailover.internal.client.probe.Probes;
import io.github.jedisfailover.topology.NodeAddress;
import org.jspecify.annotations.NullMarked;

/**
 * Records, for one read, that the master refuses connections. Its offset is then unavailable, so a
 * replica may serve the read if it has lost the master too and no other replica is ahead of it. Not
 * thread-safe.
 */
@NullMarked
final class RefusedMaster {
  private final Probes probes;
  private long goneNanos;
  private int replicas; // 0 until the master has refused a connection.
  private boolean comparedOnce;

  RefusedMaster(Probes probes) {
    this.probes = probes;
  }

  /**
   * Records a refused connection.
   *
   * @param nanos a time before the connection attempt
   * @param replicaCount how many replicas there are
   */
  void isGone(long nanos, int replicaCount) {
    goneNanos = nanos;
    replicas = replicaCount;
  }

  boolean isGone() {
    return replicas > 0;
  }

  /** Returns true once, after the first round in which the offsets of all replicas were queried. */
  boolean areCompared() {
    boolean first = isGone() && !comparedOnce;
    comparedOnce |= first;
    return first;
  }

  /** Records a replica's {@code INFO} reply. */
  void replicaReported(Proofs.Reign reign, NodeAddress node, long askedNanos, Progress progress) {
    if (isGone()) {
      probes.orphaned(reign, node, askedNanos, progress, goneNanos, replicas);
    }
  }
}
