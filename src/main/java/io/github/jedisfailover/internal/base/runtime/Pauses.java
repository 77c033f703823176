package io.github.jedisfailover.internal.base.runtime;

import org.jspecify.annotations.NullMarked;

/**
 * Allows for pauses of this JVM, such as a long garbage collection or a throttled container. A
 * timeout that expired during a pause says nothing about the server, whose reply may have arrived.
 */
@NullMarked
public final class Pauses {
  /** Pauses can follow each other closely, but timeouts must also expire on an overloaded host. */
  public static final int MAX_EXTENSIONS = 3;

  /** A timer that fires later than this was delayed by a pause. */
  private static final long LATE_NANOS = 10_000_000;

  private static final long LONGEST_GRACE_NANOS = 200_000_000;

  private Pauses() {}

  /**
   * How much longer to wait after a timer has fired.
   *
   * @param lateNanos how long after its planned time it fired
   */
  public static long graceNanos(long lateNanos) {
    return lateNanos < LATE_NANOS ? 0 : Math.min(lateNanos, LONGEST_GRACE_NANOS);
  }
}
