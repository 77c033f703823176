package io.github.jedisfailover.internal.client.execution.adapter;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.pool.NodePool;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
  private static final long FIRST_WAIT_NANOS = 5_000_000_000L;

  /** A node can answer and still reject further connections, as it does at maxclients. */
  private static final int BACKOFF = 8;

  private static final long LONGEST_WAIT_NANOS = 600_000_000_000L;

  private final MonotonicClock clock;
  private final AtomicLong generation = new AtomicLong();
  private final AtomicReference<List<Lane>> known = new AtomicReference<>(List.of());

  /** The topology may not show a short outage, or one that affects only this client. */
  private final Map<NodePool, Wait> missing = new ConcurrentHashMap<>();

  /** The last wait of each node that has returned. */
  private final Map<NodePool, Wait> ended = new ConcurrentHashMap<>();

  private record Wait(long nanos, long until) {}

  ObjectSpread(MonotonicClock clock) {
    this.clock = clock;
  }

  /** Records that an object was made elsewhere in this node's turn. */
  void missed(Lane node) {
    long now = clock.nanos();
    Wait last = ended.get(node.pool());
    long nanos =
        last != null && now - last.until < FIRST_WAIT_NANOS
            ? Math.min(LONGEST_WAIT_NANOS, BACKOFF * last.nanos)
            : FIRST_WAIT_NANOS;
    missing.putIfAbsent(node.pool(), new Wait(nanos, now + nanos));
  }

  /** Never blocks. */
  long generation(List<Lane> inTurn) {
    List<Lane> before = Objects.requireNonNull(known.get());
    if (!before.equals(inTurn) && known.compareAndSet(before, inTurn)) {
      List<NodePool> pools = inTurn.stream().map(Lane::pool).toList();
      missing.keySet().retainAll(pools);
      ended.keySet().retainAll(pools);
      if (pools.size() > 1 && !before.stream().map(Lane::pool).toList().containsAll(pools)) {
        generation.incrementAndGet();
      }
    }
    if (!missing.isEmpty()) {
      missing.forEach(this::noticeReturn);
    }
    return generation.get();
  }

  private void noticeReturn(NodePool node, Wait wait) {
    long now = clock.nanos();
    if (now - wait.until >= 0
        && node.probe().responds(0)
        && node.evidence().heardAt() - wait.until >= 0
        && missing.remove(node, wait)) {
      ended.put(node, new Wait(wait.nanos, now));
      generation.incrementAndGet();
    }
  }
}
