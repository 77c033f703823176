package io.github.jedisfailover.internal.client.routing.limits;

import org.jspecify.annotations.NullMarked;

/**
 * Computes the {@link TimeLimits} of an attempt from the settings of its client or view. Pure.
 *
 * @param callNanos the {@code callTimeout}, or the limit of a view
 * @param socketMillis the socket timeout; 0 for none
 * @param failFastMillis the limit for each reply of a call that fails fast; 0 for none
 * @param limited whether a view's {@code within} also ends an attempt in flight
 * @param defaultTimeout whether the application has left the socket timeout unset
 */
@NullMarked
public record LimitRule(
    long callNanos, int socketMillis, int failFastMillis, boolean limited, boolean defaultTimeout) {
  private static final long MILLI = 1_000_000;

  /** An attempt that begins within this time counts as the start of its call. */
  private static final long START_MILLIS = 50;

  /**
   * An attempt near its deadline gets this long, because an aborted write has an unknown outcome.
   */
  private static final int SHORTEST_ATTEMPT_MILLIS = 200;

  /** Stands in for the timeout of a socket that has none. */
  private static final long FOR_EVER_NANOS = Long.MAX_VALUE / 4;

  /** Returns the limits of a transaction, whose connection keeps its configured timeouts. */
  public TimeLimits ofTransaction(long start, StallWait wait) {
    return new TimeLimits(0, 0, 0, 0, stallEnd(start, wait), 0, 0, false);
  }

  /**
   * Returns the limits of an attempt.
   *
   * @param start when its call began
   */
  public TimeLimits of(long start, long now, Patience patience, StallWait wait) {
    long deadline = start + callNanos;
    int left = leftMillis(now - start);
    int each = shorter(left, failFastMillis);
    int forReply = patience.limitsReply() ? patience.millis() : 0;
    boolean probed = patience.awaitsProbe();
    int silence = shorter(probed ? 0 : forReply, failFastMillis);
    long socketNanos = socketMillis == 0 ? FOR_EVER_NANOS : socketMillis * MILLI;
    boolean hurried = limited || left > 0 && left * MILLI < socketNanos;
    return new TimeLimits(
        deadline,
        shorter(probed ? 0 : patience.millis(), each),
        shorter(silence, each),
        probed ? forReply : 0,
        stallEnd(start, wait),
        silence,
        hurried ? Math.max(deadline, now + left * MILLI) : deadline + socketNanos,
        !hurried);
  }

  /**
   * Returns how long an attempt may wait for its reply, or 0 for the socket timeout. An attempt at
   * the start of a call has its whole socket timeout, as in Jedis, also if that is longer than
   * {@code callTimeout}. A later attempt has only the time that is left. That time is rounded up,
   * because an attempt that times out before the deadline would be followed by another one.
   */
  private int leftMillis(long elapsedNanos) {
    if (limited) {
      return (int) Math.max(1, 1 + (callNanos - elapsedNanos - 1) / MILLI);
    }
    long elapsed = elapsedNanos / MILLI;
    if (elapsed < START_MILLIS || socketMillis == 0) {
      return 0;
    }
    return (int) Math.max(SHORTEST_ATTEMPT_MILLIS, longestNanos() / MILLI - elapsed);
  }

  /** Returns how long a call can take whose first attempt uses its whole socket timeout. */
  public long longestNanos() {
    return limited ? callNanos : Math.max(callNanos, socketMillis * MILLI);
  }

  /**
   * A configured timeout ends the wait for a reply only if that releases the caller. Closing the
   * socket of a write that waits anyway would only discard the reply, which is the sole proof at
   * the same master.
   */
  private long stallEnd(long start, StallWait wait) {
    boolean waitsAnyway = wait == StallWait.VERDICT && !limited;
    if (wait == StallWait.NONE || !defaultTimeout && !waitsAnyway) {
      return 0;
    }
    long spare = wait == StallWait.REPEATABLE ? socketMillis * MILLI : 0;
    return start + callNanos - spare | 1; // It is odd, so that it cannot be 0.
  }

  /** Combines two timeouts, of which 0 is none. */
  public static int shorter(int one, int other) {
    return one == 0 || other != 0 && other < one ? other : one;
  }
}
