package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a new master depends on replicas that were not in sync with the previous one. They
 * need a full synchronization, so a write would be applied and then miss its acknowledgements. The
 * other replicas continue within milliseconds, sooner than the topology shows it. Immutable.
 *
 * @param master the last reachable master; null before the first one
 * @param inSync that master and the replicas that were last in sync with it
 * @param replacedAt when that master replaced another one, in nanoseconds; empty for the first one
 * @param continuing the same nodes for the previous master
 */
@NullMarked
record LateReplicas(
    @Nullable NodeAddress master,
    Set<NodeAddress> inSync,
    Optional<Long> replacedAt,
    Set<NodeAddress> continuing) {
  static final LateReplicas NONE = new LateReplicas(null, Set.of(), Optional.empty(), Set.of());

  LateReplicas after(TopologySnapshot snapshot, long nanos) {
    NodeAddress next =
        snapshot.master().filter(NodeView::reachable).map(NodeView::address).orElse(null);
    if (next == null) {
      return this;
    }
    Set<NodeAddress> linked =
        snapshot.nodes().stream()
            .filter(NodeView::fitForReads)
            .map(NodeView::address)
            .collect(Collectors.toUnmodifiableSet());
    return master == null || master.equals(next)
        ? new LateReplicas(next, linked, replacedAt, continuing)
        : new LateReplicas(next, linked, Optional.of(nanos), inSync);
  }

  /**
   * Whether enough replicas are running, but too few can acknowledge a write yet.
   *
   * @param limitNanos how long after the change of master this can apply
   */
  boolean areAwaited(TopologySnapshot snapshot, int copies, long nanos, long limitNanos) {
    if (replacedAt.isEmpty() || nanos - replacedAt.get() >= limitNanos) {
      return false;
    }
    List<NodeView> running = snapshot.replicas().stream().filter(NodeView::reachable).toList();
    long ready =
        running.stream().filter(r -> r.fitForReads() || continuing.contains(r.address())).count();
    return ready < copies && running.size() >= copies;
  }
}
