package io.github.jedisfailover.internal.monitor.core.state;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Pairs absent named replicas with members that have just started at addresses without a name,
 * while DNS is outdated. This is a guess. It only hides the address from clients, and starts its
 * removal from the counted replicas, which has its own checks. Only voters guess, because a leader
 * of node election identifies nodes by their labels.
 */
@NullMarked
public final class PresumedMoves {
  /** By this time, the JVM's default DNS cache has expired. */
  private static final long NEW_SECONDS = 60;

  private PresumedMoves() {}

  /** The replicas whose addresses are presumably vacated. */
  public static List<WatchedNode> of(CoreState s, Group g) {
    long now = s.now;
    Collection<NodeAddress> named = g.seeds.bound().values();
    if (s.elected || named.isEmpty() || g.replicas.size() < named.size()) {
      return List.of();
    }
    List<WatchedNode> newcomers = new ArrayList<>(g.nodes());
    newcomers.removeIf(
        n -> !isNew(n) || named.contains(n.address()) || g.seeds.contains(n.address()));
    List<WatchedNode> vacated = new ArrayList<>();
    for (WatchedNode newcomer : newcomers) {
      g.replicas.values().stream()
          .filter(r -> named.contains(r.address()) && r.isAbsent(now) && !vacated.contains(r))
          .filter(r -> r.infoAt() < newcomer.process().since)
          .min(Comparator.comparingLong(WatchedNode::infoAt))
          .ifPresent(vacated::add);
    }
    return vacated;
  }

  private static boolean isNew(WatchedNode n) {
    return n.member()
        && n.usable()
        && n.info() != null
        && n.info().data().startup().uptimeSeconds() < NEW_SECONDS;
  }
}
