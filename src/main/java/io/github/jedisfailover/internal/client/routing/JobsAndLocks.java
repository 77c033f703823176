package io.github.jedisfailover.internal.client.routing;

import java.util.Set;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.args.Rawable;
import redis.clients.jedis.commands.ProtocolCommand;

/**
 * Commands whose reply lets the caller act on what others have done before: a job from a queue, or
 * a lock. It may have another thread do so.
 */
@NullMarked
public final class JobsAndLocks {
  private static final Set<String> NAMES =
      Set.of("XREAD", "XCLAIM", "XAUTOCLAIM", "GETDEL", "HGETDEL", "SETNX");

  private static final int FIRST_OPTION = 3;

  private static final boolean[] KNOWN = new boolean[Protocol.Command.values().length];

  static {
    for (Protocol.Command command : Protocol.Command.values()) {
      KNOWN[command.ordinal()] = contains(CommandNames.upper(command));
    }
  }

  private JobsAndLocks() {}

  /**
   * @param reply what the caller gets; without a job or a lock it has learned nothing
   */
  public static boolean isIn(CommandArguments command, Object reply) {
    ProtocolCommand name = command.getCommand();
    if (name == Protocol.Command.SET) {
      // With GET the reply is the old value, so nil means that the lock was acquired.
      return has(command, "NX") && (reply == null) == has(command, "GET");
    }
    if (reply == null || reply instanceof Long number && number == 0) {
      return false;
    }
    return name instanceof Protocol.Command known
        ? KNOWN[known.ordinal()]
        : contains(CommandNames.upper(name));
  }

  private static boolean contains(String name) {
    return NAMES.contains(name) || Pops.contain(name);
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
