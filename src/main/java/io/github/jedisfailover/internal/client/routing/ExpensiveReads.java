package io.github.jedisfailover.internal.client.routing;

import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/** Recognizes the reads with {@link Trait#EXPENSIVE_READ}. */
@NullMarked
public final class ExpensiveReads {
  private ExpensiveReads() {}

  public static boolean contain(CommandArguments read) {
    return CommandTraits.has(read, Trait.EXPENSIVE_READ);
  }
}
