package io.github.jedisfailover.internal.base.jedis;

import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.providers.PooledConnectionProvider;

/** What came with Jedis 8, and what stands for it before. */
@NullMarked
public final class JedisFeatures {
  private static final boolean EIGHT = isThere("redis.clients.jedis.commands.ArrayCommands");

  private JedisFeatures() {}

  private static boolean isThere(String name) {
    try {
      Class.forName(name, false, JedisFeatures.class.getClassLoader());
      return true;
    } catch (ClassNotFoundException e) {
      return false;
    }
  }

  /** Whether a connection asks its node for the protocol; before, all that is not set is RESP2. */
  public static boolean asksForProtocol(JedisClientConfig config) {
    return EIGHT && config.isAutoNegotiateProtocol();
  }

  /** A connection asks its node for the protocol, if it can. */
  public static void askForProtocol(DefaultJedisClientConfig.Builder config) {
    config.protocol(null);
    if (EIGHT) {
      config.autoNegotiateProtocol(true);
    }
  }

  /** A connection speaks RESP2 and does not say so, which servers before 6.0 would not know. */
  public static void withoutHandshake(DefaultJedisClientConfig.Builder config) {
    config.protocol(null);
    if (EIGHT) {
      config.autoNegotiateProtocol(false);
    }
  }

  /**
   * One of Jedis' clients that is no {@code RedisClient}; those of Jedis 8 have no such
   * constructor.
   *
   * @throws IllegalArgumentException if it cannot be made this way
   */
  public static <T extends UnifiedJedis> T overProvider(
      Class<T> type, PooledConnectionProvider provider, JedisClientConfig config) {
    try {
      T client = type.getConstructor(PooledConnectionProvider.class).newInstance(provider);
      treatAsConfigured(client, config);
      return client;
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(
          type.getName() + " cannot be created from a ConnectionProvider. Use JedisPooled", e);
    }
  }

  /** How keys and values are treated, as far as the configuration says it. */
  public static void treatAsConfigured(UnifiedJedis client, JedisClientConfig config) {
    if (!EIGHT) {
      return;
    }
    if (config.getCommandKeyArgumentPreProcessor() != null) {
      client.setKeyArgumentPreProcessor(config.getCommandKeyArgumentPreProcessor());
    }
    if (config.getJsonObjectMapper() != null) {
      client.setJsonObjectMapper(config.getJsonObjectMapper());
    }
    if (config.getSearchDialect() != 0) {
      client.setDefaultSearchDialect(config.getSearchDialect());
    }
  }
}
