package io.github.jedisfailover.internal.client.pool.multiplex;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether callers should yield the processor. Yielding helps while other callers get it:
 * they join the batch or read the reply, and no thread has to be woken. A CPU-bound thread keeps
 * the processor for milliseconds, so yielding is then suspended, for longer each time. Thread-safe,
 * although concurrent updates may be lost.
 */
@NullMarked
final class YieldPolicy {
  private static final long SLOW_YIELD_NANOS = 2_000_000;
  private static final long PER_CALL_NANOS = 20_000;
  private static final long FIRST_PAUSE_NANOS = 5_000_000;
  private static final long LONGEST_PAUSE_NANOS = 1_000_000_000;

  /** This many calls without a slow yield show that the last one was an exception. */
  private static final long CALM_CALLS = 300;

  private final MonotonicClock clock;
  private volatile long pausedUntil;
  private volatile long pause;
  private volatile long served;
  private volatile long calmFrom = -CALM_CALLS; // The call count when the pause ended.

  YieldPolicy(MonotonicClock clock) {
    this.clock = clock;
    this.pausedUntil = clock.nanos();
  }

  boolean pay(long now) {
    return now - pausedUntil >= 0;
  }

  /** Counts calls that were sent. Only one thread at a time may call this. */
  void served(int calls, long now) {
    served += calls;
    if (!pay(now)) {
      calmFrom = served;
    }
  }

  /**
   * Yields, and suspends further yields if this one took too long.
   *
   * @param callers the approximate number of other callers
   */
  void yieldAt(long now, int callers) {
    long before = served;
    Thread.yield();
    long back = clock.nanos();
    if (back - now > SLOW_YIELD_NANOS + PER_CALL_NANOS * Math.max(callers, served - before)
        && pay(now)) {
      boolean again = before - calmFrom < CALM_CALLS;
      pause = again ? Math.min(LONGEST_PAUSE_NANOS, 4 * pause) : FIRST_PAUSE_NANOS;
      pausedUntil = back + pause;
      calmFrom = served;
    }
  }
}
