package io.github.jedisfailover.internal.client.pool.consumer;

import org.jspecify.annotations.NullMarked;

/**
 * Decides when to report a pool that blocking commands and subscriptions have filled. A client may
 * be sized for exactly its consumers, so health is degraded only if a call has suffered. Not
 * thread-safe.
 */
@NullMarked
final class FilledPoolRule {
  /** Consumers that always find work fill a pool, and delay calls, for much less than this. */
  private static final long LONG_NANOS = 500_000_000;

  private static final long MEMORY_NANOS = 60_000_000_000L;

  private boolean filled;
  private long filledSince;
  private boolean starved;
  private long starvedAt;

  /**
   * Returns whether consumers leave no connection for other calls.
   *
   * @param occupied the places that consumers occupy
   * @param size the pool's places; negative for no limit
   */
  static boolean isFilled(int occupied, int size) {
    return size > 0 && occupied >= size;
  }

  /**
   * Records a sample, and returns whether the pool has been filled for long enough to log it.
   *
   * @param waitedNanos how long the first queued call has waited; 0 if there is none
   */
  boolean sample(boolean isFilled, long waitedNanos, long now) {
    if (isFilled && !filled) {
      filledSince = now;
    }
    filled = isFilled;
    boolean lasts = filled && now - filledSince >= LONG_NANOS;
    if (lasts && waitedNanos >= LONG_NANOS) {
      starved(now);
    }
    return lasts;
  }

  /** Records a call that got no connection from the filled pool. */
  void starved(long now) {
    starved = true;
    starvedAt = now;
  }

  /**
   * Returns whether a call has starved recently, and the consumers are still there. Most of them
   * suffice, because a consumer returns its connection between two polls.
   */
  boolean degradesHealth(int occupied, int size, long now) {
    return starved && now - starvedAt < MEMORY_NANOS && size > 0 && occupied > size / 2;
  }
}
