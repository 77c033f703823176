package io.github.jedisfailover.internal.client.execution.marking;

import io.github.jedisfailover.internal.client.routing.CommandTraits;
import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import io.github.jedisfailover.internal.client.routing.DataWrites;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.exceptions.JedisDataException;

/** Decides which replies acknowledge a write whose loss is reported. Pure. */
@NullMarked
public final class CountedWrites {
  private CountedWrites() {}

  /**
   * Errors and pops that found nothing do not count. Any other write does, even if it has changed
   * nothing.
   *
   * @param reply as the server has sent it, or as Jedis has converted it
   */
  public static boolean contain(CommandArguments command, @Nullable Object reply) {
    return !(reply instanceof JedisDataException)
        && DataWrites.contain(command)
        && !(isEmpty(reply)
            && (CommandTraits.has(command, Trait.POP)
                || CommandTraits.has(command, Trait.BLOCKING_POP)));
  }

  private static boolean isEmpty(@Nullable Object reply) {
    return reply == null
        || reply instanceof Collection<?> elements && elements.isEmpty()
        || reply instanceof Map<?, ?> streams && streams.isEmpty();
  }
}
