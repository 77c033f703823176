package io.github.jedisfailover.internal.base.runtime;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a thread that keeps failing from one that has recovered. One thread at a time
 * records failures, and any thread may read.
 */
@NullMarked
final class FailureStreak {
  private static final int MIN_FAILURES = 3;
  private static final long MIN_MILLIS = 3_000;

  /** A thread that has not failed for this long has recovered. */
  private static final long RECOVERED_MILLIS = 5_000;

  private long count;
  private long firstAt;
  private volatile long lastAt;
  private volatile @Nullable Throwable persistent;

  /** Allocates nothing. */
  void add(Throwable failure, long nowMillis) {
    if (count == 0 || nowMillis - lastAt >= RECOVERED_MILLIS) {
      count = 0;
      firstAt = nowMillis;
    }
    count++;
    persistent = count >= MIN_FAILURES && nowMillis - firstAt >= MIN_MILLIS ? failure : null;
    lastAt = nowMillis;
  }

  /** Returns the latest failure if retries do not help. */
  Optional<Throwable> persistent(long nowMillis) {
    return nowMillis - lastAt < RECOVERED_MILLIS
        ? Optional.ofNullable(persistent)
        : Optional.empty();
  }
}
