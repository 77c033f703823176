package io.github.jedisfailover.internal.client.routing;

import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;

/**
 * Reads that look at one place of a key, however large it is: if one of them takes long, something
 * else keeps the node busy. All others may themselves be what does.
 */
@NullMarked
public final class QuickReads {
  private static final Set<Command> QUICK =
      EnumSet.of(
          Command.GET,
          Command.MGET,
          Command.EXISTS,
          Command.TYPE,
          Command.TTL,
          Command.PTTL,
          Command.EXPIRETIME,
          Command.PEXPIRETIME,
          Command.STRLEN,
          Command.GETRANGE,
          Command.SUBSTR,
          Command.GETBIT,
          Command.HGET,
          Command.HMGET,
          Command.HEXISTS,
          Command.HLEN,
          Command.HSTRLEN,
          Command.LLEN,
          Command.SCARD,
          Command.SISMEMBER,
          Command.SMISMEMBER,
          Command.ZCARD,
          Command.ZSCORE,
          Command.ZMSCORE,
          Command.ZRANK,
          Command.ZREVRANK,
          Command.XLEN,
          Command.DBSIZE,
          Command.PING);

  private QuickReads() {}

  public static boolean contain(CommandArguments read) {
    return read.getCommand() instanceof Command known && QUICK.contains(known);
  }
}
