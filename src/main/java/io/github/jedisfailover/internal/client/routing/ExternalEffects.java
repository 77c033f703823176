package io.github.jedisfailover.internal.client.routing;

import io.github.jedisfailover.config.SideEffect;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/**
 * Commands whose effects may outlast the data of their master. Such a command has had an effect
 * even if the next master lacks its writes, or if a replica ran it.
 */
@NullMarked
public final class ExternalEffects {
  private static final Set<String> MESSAGES = Set.of("PUBLISH", "SPUBLISH");

  /** A script may publish messages, and {@code MIGRATE} writes to another server. */
  private static final Set<String> WRITES = Set.of("EVAL", "EVALSHA", "FCALL", "MIGRATE");

  private static final Set<String> TRANSACTIONS =
      Set.of("MULTI", "EXEC", "DISCARD", "WATCH", "UNWATCH");

  private ExternalEffects() {}

  /** Whether the command delivers a message. A replica does that too. */
  public static boolean isMessage(CommandArguments command) {
    return MESSAGES.contains(CommandNames.name(command));
  }

  public static boolean arePossibleIn(CommandArguments command) {
    String name = CommandNames.name(command);
    return DataWrites.contain(command)
        ? WRITES.contains(name)
        : SideEffects.of(command) == SideEffect.NEVER && !TRANSACTIONS.contains(name);
  }
}
