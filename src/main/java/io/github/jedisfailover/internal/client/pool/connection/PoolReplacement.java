package io.github.jedisfailover.internal.client.pool.connection;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.socket.TimeoutWatch;
import org.jspecify.annotations.NullMarked;

/**
 * Schedules the replacement of pools that an {@link OutOfMemoryError} has damaged. Commons Pool
 * allocates while it lends or takes back a connection. If that fails, the connection counts as in
 * use for good, and nothing identifies it. Thread-safe.
 */
@NullMarked
public final class PoolReplacement implements TimeoutWatch.Timer {
  /** A full heap causes many errors in a row, and one replacement should cover them. */
  private static final long DELAY_NANOS = 500_000_000;

  private final TimeoutWatch watch;
  private volatile Runnable replaceDamaged = () -> {};
  private volatile long dueAt; // 0 unless a replacement is requested.

  public PoolReplacement(TimeoutWatch watch) {
    this.watch = watch;
  }

  /** Sets the action that replaces all damaged pools. It must do no I/O. */
  public void start(Runnable action) {
    replaceDamaged = action;
    watch.addTimer(this);
  }

  /** Allocates nothing. */
  public void request() {
    if (dueAt == 0) {
      long due = MonotonicClock.SYSTEM.nanos() + DELAY_NANOS | 1;
      dueAt = due;
      watch.expect(due);
    }
  }

  @Override
  public long check(long now) {
    long due = dueAt;
    if (due == 0) {
      return Long.MAX_VALUE;
    }
    if (due - now > 0) {
      return due - now;
    }
    dueAt = 0;
    try {
      replaceDamaged.run();
    } catch (OutOfMemoryError e) {
      request();
      throw e;
    }
    return Long.MAX_VALUE;
  }
}
