package io.github.jedisfailover.internal.client.cache;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A result that several callers wait for. A {@code CompletableFuture} would let a caller in a
 * fork-join pool run other tasks in the middle of its read. Thread-safe.
 */
@NullMarked
final class PendingResult<T> {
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
    result = value;
    done.countDown();
  }

  /**
   * Returns null if the time runs out or the thread is interrupted. The interrupt stays set.
   *
   * @param patienceNanos the longest time without progress
   */
  @Nullable T await(MonotonicClock clock, long patienceNanos, long deadline) {
    try {
      long left = 1;
      while (left > 0 && done.getCount() > 0) {
        long now = clock.nanos();
        left = Math.min(deadline - now, patienceNanos - (now - progressAt));
        left = done.await(left, TimeUnit.NANOSECONDS) ? 0 : left;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return result;
  }
}
