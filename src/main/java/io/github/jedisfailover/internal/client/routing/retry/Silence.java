package io.github.jedisfailover.internal.client.routing.retry;

import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether an attempt has had no reply for so long that it may have hung its master. The
 * marker of such an attempt proves nothing, because Redis may replicate nothing while a script
 * runs. Times are values of the monotonic clock. Pure.
 *
 * @param heardAt when the master last sent this client anything
 * @param sentAt when the attempt began
 * @param endedAt when its connection was closed
 * @param end how that happened
 */
@NullMarked
public record Silence(long heardAt, long sentAt, long endedAt, End end) {
  /** The shortest {@code hungAfter}. A crash closes the connection sooner. */
  public static final long LONG_MILLIS = 6_000;

  /** How the wait for the reply has ended. */
  public enum End {
    /** The server has closed the connection, which it does not do while a script runs. */
    CLOSED_BY_SERVER,
    /** The client has closed the connection, usually because the master was replaced. */
    CLOSED_BY_CLIENT,
    /** The client has stopped waiting, and the silence continues. */
    TIMED_OUT
  }

  /**
   * Returns whether the attempt can be the reason why its master is replaced.
   *
   * @param downAfterMillis the silence after which the group replaces its master, if that is known
   */
  public boolean isLong(long now, OptionalLong downAfterMillis) {
    if (end == End.CLOSED_BY_SERVER) {
      return endedAt - sentAt >= LONG_MILLIS * 1_000_000;
    }
    // The monitors count from the start of a stall, during which the attempt may have begun.
    long until = end == End.TIMED_OUT ? now : endedAt;
    return Math.max(until - heardAt, until - sentAt) >= limitMillis(downAfterMillis) * 1_000_000;
  }

  /** If the time is unknown, a failover may follow any silence. */
  private static long limitMillis(OptionalLong downAfterMillis) {
    // A monitor can count from a check just before the stall, which matters for a short time.
    long millis = downAfterMillis.orElse(0);
    return millis >= LONG_MILLIS ? LONG_MILLIS : millis / 2;
  }
}
