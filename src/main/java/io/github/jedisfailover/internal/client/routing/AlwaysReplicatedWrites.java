package io.github.jedisfailover.internal.client.routing;

import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;

/**
 * Recognizes the writes that a master always replicates, unless it replies with an error. Any other
 * write may change nothing, and then does not advance the replication offset.
 */
@NullMarked
public final class AlwaysReplicatedWrites {
  private static final int WITHOUT_OPTIONS = 3;

  private AlwaysReplicatedWrites() {}

  public static boolean contain(CommandArguments command) {
    if (command.getCommand() == Command.SET) {
      return command.size() == WITHOUT_OPTIONS
          || command.size() == WITHOUT_OPTIONS + 2 && hasRelativeExpiry(command);
    }
    return CommandTraits.has(command, Trait.ALWAYS_REPLICATED);
  }

  /**
   * Whether the option is {@code EX} or {@code PX}. An absolute expiry time does not count, because
   * it may have passed.
   */
  private static boolean hasRelativeExpiry(CommandArguments set) {
    byte[] option = CommandNames.at(set, WITHOUT_OPTIONS).getRaw();
    int first = option.length == 2 ? option[0] | ' ' : 0;
    return (first == 'e' || first == 'p') && (option[1] | ' ') == 'x';
  }
}
