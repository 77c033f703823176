package io.github.jedisfailover.internal.client.routing;

import io.github.jedisfailover.config.SideEffect;
import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/**
 * Recognizes the commands that may have effects outside the dataset. Such a command has had an
 * effect even if the next master lacks its writes, or if a replica ran it.
 */
@NullMarked
public final class ExternalEffects {
  private ExternalEffects() {}

  public static boolean arePossibleIn(CommandArguments command) {
    return DataWrites.contain(command)
        ? CommandTraits.has(command, Trait.EXTERNAL_WRITE)
        : SideEffects.of(command) == SideEffect.NEVER
            && !CommandTraits.has(command, Trait.TRANSACTION_CONTROL);
  }
}
