package io.github.jedisfailover.internal.client.routing;

import io.github.jedisfailover.config.SideEffect;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;

/**
 * Writes that can change the result of any read, because their arguments do not say what they
 * change: {@code FLUSHDB}, {@code FUNCTION LOAD}, a script without keys, a search index.
 */
@NullMarked
public final class WideWrites {
  private WideWrites() {}

  public static boolean contain(CommandArguments command) {
    boolean keyless = command.getKeys().isEmpty();
    if (!keyless && command.getCommand() instanceof Command || !DataWrites.contain(command)) {
      return false;
    }
    String name = CommandNames.name(command);
    // An ordinary command that is sent raw has no keys either, but its side effect is known.
    return name.startsWith("FT.")
        || keyless
            && !CommandTraits.has(command, CommandTraits.Trait.NAMES_ITS_KEYS)
            && (name.equals("FUNCTION") || SideEffects.of(command) == SideEffect.NEVER);
  }
}
