package io.github.jedisfailover.internal.client.routing;

import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.args.Rawable;
import redis.clients.jedis.commands.ProtocolCommand;

/**
 * Recognizes the replies that give the caller a job from a queue, or a lock. The caller may then
 * depend on the earlier writes of other clients, and may hand that work to another thread.
 */
@NullMarked
public final class JobsAndLocks {
  private static final int FIRST_OPTION = 3;

  private JobsAndLocks() {}

  /** Whether the reply to this command contains a job or grants a lock. */
  public static boolean isIn(CommandArguments command, @Nullable Object reply) {
    ProtocolCommand name = command.getCommand();
    if (name == Protocol.Command.SET) {
      // With GET the reply is the old value, so nil means that the lock was acquired.
      return command.size() > FIRST_OPTION
          && has(command, "NX")
          && (reply == null) == has(command, "GET");
    }
    if (reply == null || reply instanceof Long number && number == 0) {
      return false;
    }
    long traits = CommandTraits.of(name);
    return Trait.JOB_OR_LOCK.isIn(traits)
        || Trait.POP.isIn(traits)
        || Trait.BLOCKING_POP.isIn(traits);
  }

  private static boolean has(CommandArguments set, String option) {
    int i = 0;
    for (Rawable argument : set) {
      if (i++ >= FIRST_OPTION && isOption(argument.getRaw(), option)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isOption(byte[] raw, String option) {
    boolean same = raw.length == option.length();
    for (int i = 0; same && i < raw.length; i++) {
      same = (raw[i] & ~' ') == option.charAt(i);
    }
    return same;
  }
}
