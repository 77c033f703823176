package io.github.jedisfailover.internal.client.routing.retry;

import java.util.Arrays;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.NullMarked;

/**
 * The times at which a call's next attempts are due, in nanoseconds from now. While they are
 * certain to fail, the call sleeps until the last one, and only counts the others. Pure.
 */
@NullMarked
public final class RetrySchedule {
  private final long[] due;

  private RetrySchedule(long... due) {
    this.due = due;
  }

  /** Returns a schedule that skips no attempt. */
  public static RetrySchedule single(long nanos) {
    return new RetrySchedule(nanos);
  }

  /**
   * Plans attempts until one is due beyond the horizon, or is the call's last.
   *
   * @param backoff the delay before each attempt, by its position from 0
   */
  public static RetrySchedule of(int attemptsLeft, long horizon, IntToLongFunction backoff) {
    long[] due = new long[16];
    int count = 0;
    long time = 0;
    do {
      time += backoff.applyAsLong(count);
      due = count < due.length ? due : Arrays.copyOf(due, 2 * count);
      due[count++] = time;
    } while (count < attemptsLeft && time < horizon);
    return new RetrySchedule(Arrays.copyOf(due, count));
  }

  /** Returns when the attempt is due that the call must make itself. */
  public long end() {
    return due[due.length - 1];
  }

  /** Returns how many attempts a call has skipped if it wakes after this time. */
  public int skippedBy(long elapsed) {
    int skipped = 0;
    while (skipped < due.length - 1 && due[skipped] <= elapsed) {
      skipped++;
    }
    return skipped;
  }

  /** Returns when the attempt after the skipped ones is due. */
  public long nextAfter(int skipped) {
    return due[skipped];
  }
}
