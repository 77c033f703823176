package io.github.jedisfailover.internal.client.routing.retry;

import io.github.jedisfailover.internal.client.routing.CommandNames;
import io.github.jedisfailover.internal.client.routing.CommandTraits;
import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/**
 * Decides whether the blocking pop of an application that was written for Lettuce is retried after
 * its reply was lost. Its workers often have no {@code catch}, and an element in that reply is lost
 * either way. Pure.
 */
@NullMarked
public final class ContinuedPop {
  private ContinuedPop() {}

  /**
   * @param mayStillRun whether the pop has timed out at a node that is still the master. That node
   *     could take a second element when it wakes.
   */
  public static boolean isRetried(CommandArguments command, boolean mayStillRun) {
    return !mayStillRun
        && CommandTraits.has(command, Trait.BLOCKING_POP)
        && !CommandNames.name(command).equals("XREADGROUP");
  }
}
