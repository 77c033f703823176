package io.github.jedisfailover.internal.client.routing;

import io.github.jedisfailover.config.SideEffect;
import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/**
 * Recognizes the commands that write to the dataset. A failover can invalidate their replies, which
 * report either a change or the reason why there was none. Thread-safe.
 */
@NullMarked
public final class DataWrites {
  private DataWrites() {}

  public static boolean contain(CommandArguments command) {
    long traits = CommandTraits.of(command.getCommand());
    if (Trait.WRITES_BY_ARGUMENTS.isIn(traits)) {
      return SideEffects.of(command) != SideEffect.READ;
    }
    return !Trait.READ_ONLY.isIn(traits)
        && !Trait.BLOCKING_READ.isIn(traits)
        && !Trait.NO_DATA_WRITE.isIn(traits);
  }
}
