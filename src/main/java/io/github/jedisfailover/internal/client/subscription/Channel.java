package io.github.jedisfailover.internal.client.subscription;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Protocol.Command;

/**
 * A channel, pattern or shard channel.
 *
 * @param name has one character for each byte. It is null in the reply to a listener that
 *     unsubscribes from all channels of a kind and has none.
 */
@NullMarked
record Channel(Kind kind, @Nullable String name) {
  enum Kind {
    CHANNEL(Command.SUBSCRIBE, Command.UNSUBSCRIBE),
    PATTERN(Command.PSUBSCRIBE, Command.PUNSUBSCRIBE),
    SHARD_CHANNEL(Command.SSUBSCRIBE, Command.SUNSUBSCRIBE);

    final Command begin;
    final Command end;

    Kind(Command begin, Command end) {
      this.begin = begin;
      this.end = end;
    }
  }
}
