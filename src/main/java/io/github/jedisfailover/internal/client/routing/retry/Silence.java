package io.github.jedisfailover.internal.client.routing.retry;

import org.jspecify.annotations.NullMarked;

/**
 * Decides whether an attempt has had no reply for so long that it may have hung its master. The
 * marker of such an attempt proves nothing, because Redis may replicate nothing while a script
 * runs. Times are values of the monotonic clock. Pure.
 *
 * @param sentAt when the attempt began
 * @param endedAt when its connection was closed
 * @param timedOut whether the client closed it, so that the silence continues
 */
@NullMarked
public record Silence(long sentAt, long endedAt, boolean timedOut) {
  /** The shortest {@code hungAfter}. A crash closes the connection sooner. */
  public static final long LONG_MILLIS = 6_000;

  public boolean isLong(long now) {
    return (timedOut ? now : endedAt) - sentAt >= LONG_MILLIS * 1_000_000;
  }
}
