package io.github.jedisfailover.internal.client.execution.adapter;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.pool.NodePool;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;

/**
 * Notices when the objects of a pool must be spread again over the nodes that take turns, because
 * one of those is new or has returned. A busy pool would otherwise never connect to it. Objects of
 * an earlier generation are replaced. Thread-safe.
 */
@NullMarked
final class ObjectSpread {
  /**
   * Limits the reconnections that a node causes if it answers probes but fails other connections.
   */
  private static final long RETURN_NANOS = 5_000_000_000L;

  private final MonotonicClock clock;
  private final AtomicLong generation = new AtomicLong();
  private final AtomicReference<List<Lane>> known = new AtomicReference<>(List.of());

  /** The topology may not show a short outage, or one that affects only this client. */
  private final Map<NodePool, Long> missedAt = new ConcurrentHashMap<>();

  ObjectSpread(MonotonicClock clock) {
    this.clock = clock;
  }

  /** Records that an object was made elsewhere in this node's turn. */
  void missed(Lane node) {
    missedAt.put(node.pool(), clock.nanos());
  }

  /** Never blocks. */
  long generation(List<Lane> inTurn) {
    List<Lane> before = known.get();
    if (!before.equals(inTurn) && known.compareAndSet(before, inTurn)) {
      List<NodePool> pools = inTurn.stream().map(Lane::pool).toList();
      missedAt.keySet().retainAll(pools);
      if (pools.size() > 1 && !before.stream().map(Lane::pool).toList().containsAll(pools)) {
        generation.incrementAndGet();
      }
    }
    if (!missedAt.isEmpty()) {
      missedAt.forEach(this::noticeReturn);
    }
    return generation.get();
  }

  private void noticeReturn(NodePool node, Long missed) {
    if (clock.nanos() - missed >= RETURN_NANOS
        && node.probe().responds(0)
        && node.evidence().heardAt() - missed >= RETURN_NANOS
        && missedAt.remove(node, missed)) {
      generation.incrementAndGet();
    }
  }
}
