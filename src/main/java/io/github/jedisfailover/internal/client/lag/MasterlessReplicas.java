package io.github.jedisfailover.internal.client.lag;

import io.github.jedisfailover.internal.client.lag.Proofs.Standing;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The replicas of a master that is gone, as each of them said after that. Once all have, one that
 * has as much as any other has all that is left. Immutable.
 *
 * @param number how many replicas there are
 */
@NullMarked
record MasterlessReplicas(int number, Map<NodeAddress, Standing> told) {
  static final MasterlessReplicas NONE = new MasterlessReplicas(0, Map.of());

  MasterlessReplicas with(int all, NodeAddress node, Standing standing) {
    Map<NodeAddress, Standing> next = new HashMap<>(told);
    next.put(node, standing);
    return new MasterlessReplicas(all, next);
  }

  /** It is still one: what was proven holds for connections made until now. */
  MasterlessReplicas heard(NodeAddress node, long askedNanos, Position position) {
    Standing known = told.get(node);
    if (known == null || position.offset() < known.position().offset()) {
      return this;
    }
    long since = known.provenNanos();
    return with(number, node, new Standing(position, known.progress(), askedNanos, true, since));
  }

  /** What proves that the node has all that is left; {@code null} if nothing does. */
  Standing heir(NodeAddress node) {
    Standing own = told.get(node);
    boolean all = own != null && told.size() >= number;
    return all && told.values().stream().allMatch(s -> offset(s) <= offset(own)) ? own : null;
  }

  private static long offset(Standing standing) {
    return standing.position().offset();
  }
}
