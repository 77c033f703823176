package io.github.jedisfailover.internal.client;

import io.github.jedisfailover.internal.base.jedis.JedisFeatures;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.UnifiedJedis;

/**
 * Creates Jedis' own client types over this library's connections, as far as the Jedis version has
 * them.
 */
@NullMarked
public final class JedisClientFactory {
  private JedisClientFactory() {}

  public static RedisClient redisClient(ClientRuntime runtime) {
    return JedisFeatures.withCache(
        RedisClient.builder()
            .clientConfig(runtime.clientConfig())
            .connectionProvider(runtime.provider())
            .commandExecutor(runtime.own().executor())
            .build(),
        runtime.cache());
  }

  /**
   * @throws IllegalArgumentException if the type cannot use this library's connections
   */
  public static <T extends UnifiedJedis> T of(Class<T> type, ClientRuntime runtime) {
    return type.getName().equals("redis.clients.jedis.RedisClient")
        ? type.cast(redisClient(runtime))
        : JedisFeatures.withCache(
            JedisFeatures.overProvider(type, runtime.provider(), runtime.clientConfig()),
            runtime.cache());
  }
}
