package io.github.jedisfailover.internal.client.routing.limits;

import java.util.function.LongPredicate;
import org.jspecify.annotations.NullMarked;

/**
 * Ends a wait before its timeout, if the node has also failed its probe. A timer alone would abort
 * reads at a master that is merely loaded, and each of them would then open a new connection to it.
 *
 * @param millis the shortest wait
 * @param nodeFailed is tested with the time, and must not block
 */
@NullMarked
public record EarlyTimeout(int millis, LongPredicate nodeFailed) {
  private static final long RECHECK_NANOS = 20_000_000;

  /** Returns 0 if the wait ends now, and otherwise the nanoseconds until the next test. */
  public long leftNanos(long now, long silentNanos) {
    long left = millis * 1_000_000L - silentNanos;
    if (left > 0) {
      return left;
    }
    return nodeFailed.test(now) ? 0 : RECHECK_NANOS;
  }
}
