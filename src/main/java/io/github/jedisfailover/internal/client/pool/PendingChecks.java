package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Tracks the handshakes and validations of one pool that wait for the node. Thread-safe. */
@NullMarked
final class PendingChecks {
  private final MonotonicClock clock;
  private final Queue<Long> starts = new ConcurrentLinkedQueue<>();

  PendingChecks(MonotonicClock clock) {
    this.clock = clock;
  }

  <T> T run(Supplier<T> check) {
    Long start = clock.nanos();
    starts.add(start);
    try {
      return check.get();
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
