package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;

/**
 * Tracks the validations for which the borrowers of one pool wait. Handshakes do not count, because
 * DNS, TLS and credentials can be slow although the node is healthy. Thread-safe.
 */
@NullMarked
final class PendingChecks {
  private final MonotonicClock clock;
  private final Queue<Long> starts = new ConcurrentLinkedQueue<>();

  PendingChecks(MonotonicClock clock) {
    this.clock = clock;
  }

  boolean ping(Connection connection) {
    Long start = clock.nanos();
    starts.add(start);
    try {
      return connection.ping();
    } finally {
      starts.remove(start);
    }
  }

  /** Returns how long the oldest check has waited, or 0 if there is none. */
  long longestNanos() {
    Long oldest = starts.peek();
    return oldest == null ? 0 : clock.nanos() - oldest;
  }
}
