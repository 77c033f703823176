package io.github.jedisfailover.internal.client.pool.multiplex;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import org.jspecify.annotations.NullMarked;

/**
 * Whether it pays to give the processor away for a moment. It does while other callers get it: they
 * join the batch, or bring the reply, and nobody has to be woken. A thread that computes keeps it
 * for milliseconds: then nobody yields for a while, longer each time. Thread-safe; what two threads
 * note at once may be lost.
 */
@NullMarked
final class YieldPolicy {
  private static final long PATIENCE_NANOS = 2_000_000;
  private static final long PER_CALL_NANOS = 20_000;
  private static final long FIRST_PAUSE_NANOS = 5_000_000;
  private static final long LONGEST_PAUSE_NANOS = 1_000_000_000;

  /** So many calls without a long yield show that the last one was an accident. */
  private static final long CALM_CALLS = 300;

  private final MonotonicClock clock;
  private volatile long pausedUntil;
  private volatile long pause;
  private volatile long served;
  private volatile long calmFrom = -CALM_CALLS; // calls served when the pause ended

  YieldPolicy(MonotonicClock clock) {
    this.clock = clock;
    this.pausedUntil = clock.nanos();
  }

  boolean pay(long now) {
    return now - pausedUntil >= 0;
  }

  /** By one thread at a time: so many calls were sent. */
  void served(int calls, long now) {
    served += calls;
    if (!pay(now)) {
      calmFrom = served;
    }
  }

  /**
   * @param crowd how many other callers there are, about
   */
  void yieldAt(long now, int crowd) {
    long before = served;
    Thread.yield();
    long back = clock.nanos();
    if (back - now > PATIENCE_NANOS + PER_CALL_NANOS * Math.max(crowd, served - before)
        && pay(now)) {
      boolean again = before - calmFrom < CALM_CALLS;
      pause = again ? Math.min(LONGEST_PAUSE_NANOS, 4 * pause) : FIRST_PAUSE_NANOS;
      pausedUntil = back + pause;
      calmFrom = served;
    }
  }
}
