package io.github.jedisfailover.internal.client;

import io.github.jedisfailover.internal.base.jedis.JedisFeatures;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisProtocol;

/**
 * The RESP version of the command objects and of every connection. Unless the application names
 * one, it is RESP2, which code for a {@code JedisPool} and Spring Data expect.
 *
 * <p>Jedis 8 would negotiate it twice: the command objects query one connection and assume RESP2 if
 * that fails, and each later connection negotiates again. If the results differ, replies are parsed
 * with the wrong decoder.
 *
 * @param commands for building commands and reading replies; it always names the protocol
 * @param connections for sockets; the default of RESP2 needs no {@code HELLO}
 */
record SettledProtocol(JedisClientConfig commands, JedisClientConfig connections) {
  static SettledProtocol of(JedisClientConfig asked) {
    if (asked.getRedisProtocol() != null) {
      return new SettledProtocol(asked, asked);
    }
    // In RESP2, a subscribed connection cannot renew its token.
    if (asked.getAuthXManager() != null && JedisFeatures.asksForProtocol(asked)) {
      return of(with(asked, RedisProtocol.RESP3));
    }
    return new SettledProtocol(with(asked, RedisProtocol.RESP2), withoutHandshake(asked));
  }

  private static JedisClientConfig with(JedisClientConfig asked, RedisProtocol protocol) {
    return DefaultJedisClientConfig.builder().from(asked).protocol(protocol).build();
  }

  private static JedisClientConfig withoutHandshake(JedisClientConfig asked) {
    DefaultJedisClientConfig.Builder copy = DefaultJedisClientConfig.builder().from(asked);
    JedisFeatures.withoutHandshake(copy);
    return copy.build();
  }
}
