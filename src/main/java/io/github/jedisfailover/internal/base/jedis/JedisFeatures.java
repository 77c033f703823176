package io.github.jedisfailover.internal.base.jedis;

import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.csc.Cache;
import redis.clients.jedis.providers.PooledConnectionProvider;

/** Uses the features that Jedis 8 introduced, with fallbacks for earlier releases. */
@NullMarked
public final class JedisFeatures {
  private static final boolean JEDIS_8 = isPresent("redis.clients.jedis.commands.ArrayCommands");

  private static final boolean VERIFIES_HOST_NAMES =
      JEDIS_8
          || !JedisVersion.found(JedisFeatures.class.getClassLoader())
              .matches("6\\..*|7\\.[0-4]\\..*");

  private JedisFeatures() {}

  /** Whether Jedis verifies a TLS server's host name by default, as it does since 7.5. */
  public static boolean verifiesHostNames() {
    return VERIFIES_HOST_NAMES;
  }

  /** Whether a connection passes push messages to a chain of consumers. */
  public static boolean hasPushConsumers() {
    return JEDIS_8;
  }

  private static boolean isPresent(String name) {
    try {
      Class.forName(name, false, JedisFeatures.class.getClassLoader());
      return true;
    } catch (ClassNotFoundException e) {
      return false;
    }
  }

  /** Whether connections negotiate the protocol. Before Jedis 8, an unset protocol means RESP2. */
  public static boolean asksForProtocol(JedisClientConfig config) {
    return JEDIS_8 && config.isAutoNegotiateProtocol();
  }

  /** Makes connections negotiate the protocol, if this Jedis release supports that. */
  public static void askForProtocol(DefaultJedisClientConfig.Builder config) {
    config.protocol(null);
    if (JEDIS_8) {
      config.autoNegotiateProtocol(true);
    }
  }

  /** Makes connections use RESP2 without {@code HELLO}, which servers before 6.0 do not know. */
  public static void withoutHandshake(DefaultJedisClientConfig.Builder config) {
    config.protocol(null);
    if (JEDIS_8) {
      config.autoNegotiateProtocol(false);
    }
  }

  /**
   * Creates a Jedis client of a type other than {@code RedisClient} over a provider. The clients of
   * Jedis 8 lack the constructor for this.
   *
   * @throws IllegalArgumentException if the type cannot be created from a provider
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

  /**
   * Makes {@code getCache()} of one of Jedis' clients return this cache. It uses reflection,
   * because Jedis' builder rejects a cache with RESP2, and the constructors for a provider take
   * none.
   *
   * @param <T> has no bound, or the verifier would load client types that this Jedis may lack
   */
  public static <T> T withCache(T client, @Nullable Cache cache) {
    if (cache != null) {
      JedisMembers.CACHE.set(Objects.requireNonNull(client), cache);
    }
    return client;
  }

  /** Applies the configured key pre-processor, JSON mapper and search dialect to the client. */
  public static void treatAsConfigured(UnifiedJedis client, JedisClientConfig config) {
    if (!JEDIS_8) {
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
