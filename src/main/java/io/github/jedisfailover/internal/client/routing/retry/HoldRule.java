package io.github.jedisfailover.internal.client.routing.retry;

import io.github.jedisfailover.internal.client.routing.CommandNames;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/** Decides which commands wait for the new master once a switchover is announced. Pure. */
@NullMarked
public final class HoldRule {
  /** Until then, the thread of an open transaction can still publish on another connection. */
  private static final long MESSAGES_NANOS = 250_000_000;

  private HoldRule() {}

  /** Returns how long a call may wait. The rest of its timeout remains for the current master. */
  public static long limitNanos(long callTimeoutNanos) {
    return callTimeoutNanos - callTimeoutNanos / 4;
  }

  /**
   * A demotion ends each watch. A demoted master also accepts messages, but does not replicate
   * them.
   *
   * @param command has its script's text if that is known
   * @param elapsedNanos the time since the announcement
   */
  public static boolean holds(CommandArguments command, long elapsedNanos) {
    return "WATCH".equals(CommandNames.name(command))
        || elapsedNanos >= MESSAGES_NANOS && EarlyMessages.mayBeSentBy(command);
  }
}
