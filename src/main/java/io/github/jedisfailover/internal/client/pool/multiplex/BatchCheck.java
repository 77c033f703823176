package io.github.jedisfailover.internal.client.pool.multiplex;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/**
 * A command that is sent once for each batch, behind the last of the calls that need it. Those
 * callers have nothing to do until the check has a result, so it wakes them instead of their
 * replies.
 */
@NullMarked
public interface BatchCheck {
  /**
   * Returns how long a caller may sleep, so that it notices a check without a result. The time
   * grows with the wait, because the wakes of many callers would slow a late connection further.
   */
  static long longestSleepNanos(long waitedNanos) {
    return Math.max(20_000_000, Math.min(waitedNanos, 500_000_000));
  }

  CommandArguments command();

  /** Adds a caller, before the batch is sent. */
  void join(Thread caller);

  /**
   * Takes the reply on the thread that has read it, and must not block. A failure can follow the
   * reply, and must not replace it.
   *
   * @param reply an exception for an error, or null if the connection has failed
   */
  void replied(@Nullable Object reply);
}
