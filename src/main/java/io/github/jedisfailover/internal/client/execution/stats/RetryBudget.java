package io.github.jedisfailover.internal.client.execution.stats;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;

/**
 * How many long reads may run once more after a time-out: a share of all calls. The first run goes
 * on at its node, so that many of them at once would leave no node free. Thread-safe.
 */
@NullMarked
final class RetryBudget {
  private static final double SHARE = 0.1;
  private static final double MOST = 10;
  private static final double PER_NANO = 1e-9;

  private final MonotonicClock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private double left = MOST; // as the others under the lock
  private long calls;
  private long nanos;

  RetryBudget(MonotonicClock clock) {
    this.clock = clock;
    this.nanos = clock.nanos();
  }

  /**
   * @param callsNow how many calls there were until now
   * @return whether there was one left
   */
  boolean take(long callsNow) {
    lock.lock();
    try {
      long now = clock.nanos();
      left = Math.min(MOST, left + (callsNow - calls) * SHARE + (now - nanos) * PER_NANO);
      calls = callsNow;
      nanos = now;
      boolean enough = left >= 1;
      left -= enough ? 1 : 0;
      return enough;
    } finally {
      lock.unlock();
    }
  }
}
