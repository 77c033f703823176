package io.github.jedisfailover.internal.client.pool.connection;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Builder;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandObject;

/**
 * Reads replies with pairs in both protocols: RESP3 nests each member with its score or value, and
 * RESP2 sends a flat list. A {@code Jedis} object over a given connection always uses the RESP2
 * builders, so the shape of the reply decides here. Its other builders already accept both
 * protocols.
 */
@NullMarked
public final class Resp3PairReplies {
  private static final Builder<?> TUPLES =
      either(BuilderFactory.TUPLE_LIST, BuilderFactory.TUPLE_LIST_RESP3);
  private static final Builder<?> TEXTS =
      either(BuilderFactory.STRING_PAIR_LIST, BuilderFactory.STRING_PAIR_LIST_FROM_PAIRS);
  private static final Builder<?> BYTES =
      either(BuilderFactory.BINARY_PAIR_LIST, BuilderFactory.BINARY_PAIR_LIST_FROM_PAIRS);

  private Resp3PairReplies() {}

  private static <T> Builder<T> either(Builder<T> flat, Builder<T> paired) {
    return new Builder<>() {
      @Override
      public T build(Object reply) {
        boolean pairs =
            reply instanceof List<?> list && !list.isEmpty() && list.get(0) instanceof List<?>;
        return (pairs ? paired : flat).build(reply);
      }
    };
  }

  /** Returns the command with a builder for both protocols, or unchanged if it returns no pairs. */
  @SuppressWarnings("unchecked") // Both builders return the same type.
  public static <T> CommandObject<T> of(CommandObject<T> command) {
    Builder<T> own = command.getBuilder();
    Builder<?> either = null;
    if (own == BuilderFactory.TUPLE_LIST) {
      either = TUPLES;
    } else if (own == BuilderFactory.STRING_PAIR_LIST) {
      either = TEXTS;
    } else if (own == BuilderFactory.BINARY_PAIR_LIST) {
      either = BYTES;
    }
    return either == null
        ? command
        : new CommandObject<>(command.getArguments(), (Builder<T>) either);
  }
}
