package io.github.jedisfailover.internal.client.routing;

import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;

/**
 * Writes that a master tells its replicas of whatever it finds, unless it answers with an error.
 * All others may change nothing, and then leave no trace that a copy could be known by.
 */
@NullMarked
public final class AlwaysReplicatedWrites {
  private static final Set<Command> ALWAYS =
      EnumSet.of(
          Command.SETEX,
          Command.PSETEX,
          Command.MSET,
          Command.INCR,
          Command.INCRBY,
          Command.INCRBYFLOAT,
          Command.DECR,
          Command.DECRBY,
          Command.APPEND,
          Command.HSET,
          Command.HMSET,
          Command.HINCRBY,
          Command.HINCRBYFLOAT,
          Command.LPUSH,
          Command.RPUSH);

  private static final int WITHOUT_OPTIONS = 3;

  private AlwaysReplicatedWrites() {}

  public static boolean contain(CommandArguments command) {
    if (command.getCommand() == Command.SET) {
      return command.size() == WITHOUT_OPTIONS
          || command.size() == WITHOUT_OPTIONS + 2 && hasLifetime(command);
    }
    return command.getCommand() instanceof Command known && ALWAYS.contains(known);
  }

  /** {@code EX} or {@code PX}, and not the moment of its end, which may be over. */
  private static boolean hasLifetime(CommandArguments set) {
    byte[] option = CommandNames.at(set, WITHOUT_OPTIONS).getRaw();
    int first = option.length == 2 ? option[0] | ' ' : 0;
    return (first == 'e' || first == 'p') && (option[1] | ' ') == 'x';
  }
}
