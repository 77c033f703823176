package io.github.jedisfailover.internal.base.runtime;

import org.jspecify.annotations.NullMarked;

/**
 * The time limit of one wait, which allows for pauses of this JVM, such as a long garbage
 * collection or a throttled container. A timeout that expired during a pause says nothing about the
 * server, whose reply may have arrived. A check that comes late therefore extends the wait.
 *
 * <p>Never use it for the validity of a lease or for a staleness bound, because these also expire
 * during a pause. It reads no clock and does not block. Not thread-safe.
 */
@NullMarked
public final class TimedWait {
  /** Pauses can follow each other closely, but timeouts must also expire on an overloaded host. */
  private static final int MAX_EXTENSIONS = 3;

  /** A timer that fires later than this was delayed by a pause. */
  private static final long LATE_NANOS = 10_000_000;

  private static final long LONGEST_EXTENSION_NANOS = 200_000_000;

  private int extensions;
  private long extendedTo;

  /**
   * Returns how much longer to wait, or 0 if the wait has timed out. The caller must check again
   * when that time has passed, because a later check counts as a pause.
   *
   * @param due when the wait ends if there is no pause; it may change between checks
   */
  public long leftNanos(long now, long due) {
    return leftNanos(now, due, 0);
  }

  /**
   * Works like {@link #leftNanos(long, long)}, and also allows for a pause that ended shortly
   * before the limit.
   *
   * @param lateNanos how long after its planned time the checking thread woke
   */
  public long leftNanos(long now, long due, long lateNanos) {
    long left = extensions == 0 ? due - now : Math.max(due - now, extendedTo - now);
    long extension = Math.min(Math.max(lateNanos, -left), LONGEST_EXTENSION_NANOS);
    if (extension < LATE_NANOS || extension <= left || extensions == MAX_EXTENSIONS) {
      return Math.max(0, left);
    }
    extensions++;
    extendedTo = now + extension;
    return extension;
  }
}
