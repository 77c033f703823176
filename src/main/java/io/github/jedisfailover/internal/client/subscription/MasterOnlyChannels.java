package io.github.jedisfailover.internal.client.subscription;

import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;

/**
 * Channels on which a replica does not say all that the master does: only the master publishes that
 * a key has expired or was evicted.
 */
@NullMarked
final class MasterOnlyChannels {
  private static final String EVENTS = "__key";

  private MasterOnlyChannels() {}

  /** Whether a listener that says this wants to hear such a channel. */
  static boolean isAskedFor(CommandArguments command) {
    boolean pattern = command.getCommand() == Command.PSUBSCRIBE;
    return (pattern || isSubscribe(command))
        && Channels.names(command).stream().anyMatch(name -> may(name, pattern));
  }

  private static boolean isSubscribe(CommandArguments command) {
    return command.getCommand() == Command.SUBSCRIBE;
  }

  private static boolean may(String name, boolean pattern) {
    String start = pattern ? name.split("[*?\\[\\\\]", 2)[0] : name;
    return start.startsWith(EVENTS) || pattern && EVENTS.startsWith(start);
  }
}
