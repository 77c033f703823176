package io.github.jedisfailover.internal.client.cache;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.TimedWait;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A result that several callers wait for. A {@code CompletableFuture} would let a caller in a
 * fork-join pool run other tasks in the middle of its read. Thread-safe.
 */
@NullMarked
final class PendingResult<T> {
  private static final long FIRST_CHECK_NANOS = 1_000_000;

  private final CountDownLatch done = new CountDownLatch(1);
  private volatile @Nullable T result;
  private volatile long progressAt;

  PendingResult(long now) {
    progressAt = now;
  }

  /** Records that a part of the result has arrived. */
  void progress(long now) {
    progressAt = now;
  }

  /**
   * @param value null if there is no result
   */
  void complete(@Nullable T value) {
    set(value);
    release();
  }

  /** Stores the result without waking the callers. */
  void set(@Nullable T value) {
    result = value;
  }

  void release() {
    done.countDown();
  }

  boolean isDone() {
    return done.getCount() == 0;
  }

  /**
   * Returns null if the time runs out or the thread is interrupted. The interrupt stays set.
   *
   * @param patienceNanos the longest time without progress, which a JVM pause extends
   * @param givesUp is checked after a millisecond, and then at growing intervals
   */
  @Nullable T await(
      MonotonicClock clock, long patienceNanos, long deadline, BooleanSupplier givesUp) {
    if (isDone()) {
      return result;
    }
    TimedWait patience = new TimedWait();
    long start = clock.nanos();
    long now = start;
    long left = Math.min(deadline - now, patienceNanos - (now - progressAt));
    try {
      while (left > 0
          && !done.await(
              Math.min(left, FIRST_CHECK_NANOS + (now - start) / 4), TimeUnit.NANOSECONDS)
          && !givesUp.getAsBoolean()) {
        now = clock.nanos();
        left = Math.min(deadline - now, patience.leftNanos(now, progressAt + patienceNanos));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return result;
  }
}
