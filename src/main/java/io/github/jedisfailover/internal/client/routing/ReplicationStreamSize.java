package io.github.jedisfailover.internal.client.routing;

import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.Rawable;

/**
 * How long a write is in the stream from a master to its replicas: as it was sent, if it changes
 * anything. Others are written there in another form.
 */
@NullMarked
public final class ReplicationStreamSize {
  private static final Set<Command> AS_SENT =
      EnumSet.of(
          Command.MSET,
          Command.INCR,
          Command.INCRBY,
          Command.DECR,
          Command.DECRBY,
          Command.APPEND,
          Command.SETNX,
          Command.DEL,
          Command.HSET,
          Command.HMSET,
          Command.HSETNX,
          Command.HINCRBY,
          Command.HDEL,
          Command.LPUSH,
          Command.RPUSH,
          Command.LPOP,
          Command.RPOP,
          Command.LREM,
          Command.LTRIM,
          Command.SADD,
          Command.SREM,
          Command.ZADD,
          Command.ZINCRBY,
          Command.ZREM);

  private ReplicationStreamSize() {}

  /**
   * @return 0 if that is not known
   */
  public static long of(CommandArguments command) {
    boolean asSent =
        command.getCommand() == Command.SET
            ? command.size() == 3
            : command.getCommand() instanceof Command known && AS_SENT.contains(known);
    if (!asSent) {
      return 0;
    }
    long bytes = 1 + digits(command.size()) + 2; // *3 and the end of its line
    for (Rawable argument : command) {
      int length = argument.getRaw().length;
      bytes += 1 + digits(length) + 2 + length + 2; // $4, the argument, and the ends of both lines
    }
    return bytes;
  }

  private static int digits(int number) {
    return Integer.toString(number).length();
  }
}
