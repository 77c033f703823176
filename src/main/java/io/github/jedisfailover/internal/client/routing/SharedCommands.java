package io.github.jedisfailover.internal.client.routing;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.Rawable;

/**
 * What may share a connection with the calls of others, whose replies wait behind its own: commands
 * that leave nothing on the connection, do not wait, and answer with no more values than they name.
 */
@NullMarked
public final class SharedCommands {
  /** Of a whole command. */
  public static final int MOST_BYTES = 8 << 10;

  /** What the protocol adds to an argument, at most. */
  private static final int FRAME_BYTES = 9;

  /** By name: a release of Jedis may not know all. */
  static final List<String> ALWAYS =
      List.of(
          """
          APPEND BITFIELD BITFIELD_RO DECR DECRBY DEL EXISTS EXPIRE EXPIREAT EXPIRETIME GEOADD
          GEODIST GEOHASH GEOPOS GET GETBIT GETDEL GETEX GETRANGE GETSET HDEL HEXISTS HGET HINCRBY
          HINCRBYFLOAT HLEN HMGET HMSET HSET HSETNX HSTRLEN INCR INCRBY INCRBYFLOAT LLEN LMOVE
          LPUSH LPUSHX MGET MSET MSETNX PERSIST PEXPIRE PEXPIREAT PEXPIRETIME PFADD PSETEX PTTL
          PUBLISH RENAME RENAMENX RPOPLPUSH RPUSH RPUSHX SADD SCARD SET SETBIT SETEX SETNX
          SISMEMBER SMISMEMBER SMOVE SREM STRLEN TOUCH TTL TYPE UNLINK XACK XADD XDEL XLEN ZADD
          ZCARD ZCOUNT ZINCRBY ZMSCORE ZRANK ZREM ZREVRANK ZSCORE
          """
              .trim()
              .split("\\s+"));

  static final List<String> WITHOUT_COUNT =
      List.of("LPOP", "RPOP", "SPOP", "SRANDMEMBER", "ZPOPMAX", "ZPOPMIN");

  /** How many words each command may have, with its name. */
  private static final int[] MOST_WORDS = new int[Command.values().length];

  static {
    for (Command command : Command.values()) {
      if (ALWAYS.contains(command.name())) {
        MOST_WORDS[command.ordinal()] = Integer.MAX_VALUE;
      } else if (WITHOUT_COUNT.contains(command.name())) {
        MOST_WORDS[command.ordinal()] = 2;
      }
    }
  }

  private SharedCommands() {}

  /** Whatever the size of its arguments is. */
  public static boolean contain(CommandArguments command) {
    return command.getCommand() instanceof Command known
        && command.size() <= MOST_WORDS[known.ordinal()]
        && !command.isBlocking();
  }

  /** On the wire, about. */
  public static long bytes(CommandArguments command) {
    long bytes = 0;
    for (Rawable argument : command) {
      bytes += argument.getRaw().length + FRAME_BYTES;
    }
    return bytes;
  }
}
