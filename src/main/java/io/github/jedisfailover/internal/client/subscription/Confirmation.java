package io.github.jedisfailover.internal.client.subscription;

import io.github.jedisfailover.internal.client.subscription.Channel.Kind;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Protocol.Command;

/** The reply that a server sends for each channel of a subscribe or unsubscribe command. */
@NullMarked
record Confirmation(Channel channel, boolean subscribes) {
  /** Has a confirmation without a name for the first word of each kind of reply. */
  private static final Map<String, Confirmation> BY_WORD = new HashMap<>();

  static {
    for (Kind kind : Kind.values()) {
      BY_WORD.put(word(kind.begin), new Confirmation(new Channel(kind, null), true));
      BY_WORD.put(word(kind.end), new Confirmation(new Channel(kind, null), false));
    }
  }

  /** Returns null for a message, and for any other reply. */
  static @Nullable Confirmation of(Object reply) {
    if (reply instanceof List<?> parts
        && parts.size() == 3
        && parts.get(2) instanceof Long
        && parts.get(0) instanceof byte[] word) {
      Confirmation type = BY_WORD.get(Channels.text(word));
      return type != null && parts.get(1) instanceof byte[] name
          ? new Confirmation(new Channel(type.channel.kind(), Channels.text(name)), type.subscribes)
          : type;
    }
    return null;
  }

  boolean isReply(Object reply) {
    return equals(of(reply));
  }

  /** Returns the form in which a server sends it. */
  List<@Nullable Object> toReply(long count) {
    String word = word(subscribes ? channel.kind().begin : channel.kind().end);
    String name = channel.name();
    return Arrays.<@Nullable Object>asList(
        Channels.bytes(word), name == null ? null : Channels.bytes(name), count);
  }

  private static String word(Command command) {
    return command.name().toLowerCase(Locale.ROOT);
  }
}
