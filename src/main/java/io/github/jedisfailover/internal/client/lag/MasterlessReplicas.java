package io.github.jedisfailover.internal.client.lag;

import io.github.jedisfailover.internal.client.lag.Proofs.Standing;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The offsets that the replicas reported after their master was lost. Once all have reported, a
 * replica with the highest offset has all the data that remain. Immutable.
 *
 * @param replicaCount how many replicas the group has
 */
@NullMarked
record MasterlessReplicas(int replicaCount, Map<NodeAddress, Standing> reports) {
  static final MasterlessReplicas NONE = new MasterlessReplicas(0, Map.of());

  MasterlessReplicas with(int count, NodeAddress node, Standing standing) {
    Map<NodeAddress, Standing> next = new HashMap<>(reports);
    next.put(node, standing);
    return new MasterlessReplicas(count, next);
  }

  /**
   * Records that a replica still has no master, which extends its offset check to the connections
   * that were opened until now.
   */
  MasterlessReplicas heard(NodeAddress node, long askedNanos, Position position) {
    Standing known = reports.get(node);
    if (known == null || position.offset() < known.position().offset()) {
      return this;
    }
    long since = known.provenNanos();
    return with(
        replicaCount, node, new Standing(position, known.progress(), askedNanos, true, since));
  }

  /** Returns the report which proves that the node has all remaining data, or {@code null}. */
  @Nullable Standing heir(NodeAddress node) {
    Standing own = reports.get(node);
    if (own == null || reports.size() < replicaCount) {
      return null;
    }
    return reports.values().stream().allMatch(s -> offset(s) <= offset(own)) ? own : null;
  }

  private static long offset(Standing standing) {
    return standing.position().offset();
  }
}
