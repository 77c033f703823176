package io.github.jedisfailover.internal.client.pool.socket;

import io.github.jedisfailover.internal.client.routing.limits.TimeLimits;
import org.jspecify.annotations.NullMarked;

/**
 * Limits how long the current thread may take to obtain a working connection. Commons Pool passes
 * no argument to its factory, so the limit is a thread local. It holds only numbers, and therefore
 * keeps no class loader alive.
 */
@NullMarked
public final class ConnectLimit {
  private static final int END = 0;
  private static final int STEP = 1;
  private static final int LEAVE = 2;
  private static final ThreadLocal<long[]> LIMIT = ThreadLocal.withInitial(() -> new long[3]);

  private ConnectLimit() {}

  /**
   * Applies a limit until {@link #clear}.
   *
   * @param endNanos when validating, connecting and the handshake must have ended; 0 for no limit
   * @param stepMillis the longest wait for each reply; 0 for the configured timeouts
   */
  public static void set(long endNanos, int stepMillis) {
    long[] limit = LIMIT.get();
    limit[END] = endNanos;
    limit[STEP] = stepMillis;
    limit[LEAVE] = 0;
  }

  public static void set(TimeLimits limits) {
    set(limits.sendBy(), limits.stepMillis());
    LIMIT.get()[LEAVE] = limits.leaveMillis();
  }

  public static void clear() {
    set(0, 0);
  }

  /** Returns the end of the current limit, or {@code otherwise} if there is none. */
  public static long endOr(long otherwise) {
    long end = LIMIT.get()[END];
    return end == 0 ? otherwise : end;
  }

  /** See {@link TimeLimits#leaveMillis}. */
  public static int leaveMillis() {
    return (int) LIMIT.get()[LEAVE];
  }

  public static int stepMillis() {
    return (int) LIMIT.get()[STEP];
  }
}
