package io.github.jedisfailover.internal.client.routing;

import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/**
 * Recognizes read-only commands by their name and subcommand. A lookup may allocate, so it is not
 * used for each call of a known command.
 */
@NullMarked
final class ReadCommands {
  private ReadCommands() {}

  /** Whether the server itself would run the command on a read-only replica without waiting. */
  static boolean readsOnly(CommandArguments command) {
    return CommandTraits.has(command, Trait.READ_ONLY)
        || Trait.READ_ONLY.isIn(
            CommandTraits.ofName(
                CommandNames.name(command) + "|" + CommandNames.upper(command, 1)));
  }

  /** Whether the command leaves the data unchanged. A blocking read counts too. */
  static boolean changesNothing(CommandArguments command) {
    return readsOnly(command) || CommandTraits.has(command, Trait.BLOCKING_READ);
  }
}
