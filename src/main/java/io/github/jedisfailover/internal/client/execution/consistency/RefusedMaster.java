package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.lag.Proofs;
import io.github.jedisfailover.internal.client.probe.Probes;
import io.github.jedisfailover.topology.NodeAddress;
import org.jspecify.annotations.NullMarked;

/**
 * What one read has found out of a master at whose address nobody listens: then no proof is to be
 * had of it, and none is needed of a replica that has lost it too and has as much as any other. Not
 * thread-safe.
 */
@NullMarked
final class RefusedMaster {
  private final Probes probes;
  private long goneNanos;
  private int replicas; // 0 while the master is there
  private boolean comparedOnce;

  RefusedMaster(Probes probes) {
    this.probes = probes;
  }

  /**
   * @param nanos before that was found out
   * @param left how many replicas there are
   */
  void isGone(long nanos, int left) {
    goneNanos = nanos;
    replicas = left;
  }

  boolean isGone() {
    return replicas > 0;
  }

  /** Whether all replicas were just asked for the first time: now it is known who has most. */
  boolean areCompared() {
    boolean first = isGone() && !comparedOnce;
    comparedOnce |= first;
    return first;
  }

  /** A replica has answered. */
  void told(Proofs.Reign reign, NodeAddress node, long askedNanos, Progress said) {
    if (isGone()) {
      probes.orphaned(reign, node, askedNanos, said, goneNanos, replicas);
    }
  }
}
