package io.github.jedisfailover.internal.client.execution.stats;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;

/**
 * Limits the retries of slow reads after a timeout to a share of all calls. The first attempt keeps
 * running on its node, so unlimited retries would occupy every node. Thread-safe.
 */
@NullMarked
final class RetryBudget {
  private static final double SHARE = 0.1;
  private static final double CAPACITY = 10;
  private static final double PER_NANO = 1e-9;

  private final MonotonicClock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private double left = CAPACITY; // The lock guards this and the following fields.
  private long calls;
  private long nanos;

  RetryBudget(MonotonicClock clock) {
    this.clock = clock;
    this.nanos = clock.nanos();
  }

  /**
   * Takes one retry from the budget.
   *
   * @param callsNow the total number of calls so far
   * @return whether a retry was available
   */
  boolean take(long callsNow) {
    lock.lock();
    try {
      long now = clock.nanos();
      left = Math.min(CAPACITY, left + (callsNow - calls) * SHARE + (now - nanos) * PER_NANO);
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
