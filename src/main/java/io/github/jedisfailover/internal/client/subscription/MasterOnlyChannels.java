package io.github.jedisfailover.internal.client.subscription;

import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;

/**
 * Recognizes subscriptions to keyspace notifications, which must use the master: only the master
 * publishes that a key has expired or was evicted.
 */
@NullMarked
final class MasterOnlyChannels {
  private static final String EVENTS = "__key";

  private MasterOnlyChannels() {}

  /**
   * Returns whether the command subscribes to such a channel, or to a pattern that may match one.
   */
  static boolean isAskedFor(CommandArguments command) {
    boolean pattern = command.getCommand() == Command.PSUBSCRIBE;
    return (pattern || isSubscribe(command))
        && Channels.names(command).stream().anyMatch(name -> mayMatch(name, pattern));
  }

  private static boolean isSubscribe(CommandArguments command) {
    return command.getCommand() == Command.SUBSCRIBE;
  }

  private static boolean mayMatch(String name, boolean pattern) {
    String start = pattern ? name.split("[*?\\[\\\\]", 2)[0] : name;
    return start.startsWith(EVENTS) || pattern && EVENTS.startsWith(start);
  }
}
