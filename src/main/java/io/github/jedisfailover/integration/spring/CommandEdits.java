package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.Resp2Replies;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Builder;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Protocol.Keyword;
import redis.clients.jedis.args.Rawable;

/** Repairs the commands that Spring's Jedis driver builds, and the replies that it cannot read. */
@NullMarked
final class CommandEdits {
  private CommandEdits() {}

  /** Removes the keyword {@code ANY}, but no key or member of that name. */
  static <T> CommandObject<T> withoutAny(CommandObject<T> search) {
    for (Iterator<Rawable> words = search.getArguments().iterator(); words.hasNext(); ) {
      if (words.next() == Keyword.ANY) {
        words.remove();
      }
    }
    return search;
  }

  static <T> CommandObject<T> withReadableEntries(CommandObject<T> read) {
    return new CommandObject<>(
        read.getArguments(),
        new Builder<T>() {
          @Override
          @SuppressWarnings("unchecked") // The reply remains a list.
          public @Nullable T build(@Nullable Object reply) {
            return (T) readableEntries(read.getBuilder().build(reply));
          }
        });
  }

  /**
   * Returns the reply of a stream read in the RESP2 form, with a body for each entry. A pending
   * entry has none after it was trimmed or deleted.
   */
  static @Nullable Object readableEntries(@Nullable Object reply) {
    Object copy = Resp2Replies.of(Command.XREAD.getRaw(), reply);
    addBodies(copy);
    return copy;
  }

  @SuppressWarnings("unchecked") // A reply's lists accept any element.
  private static void addBodies(@Nullable Object reply) {
    if (reply instanceof List<?> list) {
      if (list.size() == 2 && list.get(0) instanceof byte[] && list.get(1) == null) {
        ((List<Object>) list).set(1, List.of());
      } else {
        list.forEach(CommandEdits::addBodies);
      }
    }
  }
}
