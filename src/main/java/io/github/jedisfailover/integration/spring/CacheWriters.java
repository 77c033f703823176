package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.integration.spring.internal.InterfaceProxy;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.cache.CacheStatisticsCollector;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.ReactiveRedisClusterConnection;
import org.springframework.data.redis.connection.ReactiveRedisConnection;
import org.springframework.data.redis.connection.ReactiveRedisConnectionFactory;
import org.springframework.data.redis.connection.RedisClusterConnection;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisSentinelConnection;
import org.springframework.util.ReflectionUtils;

/**
 * Creates the writer of Boot's cache manager. It is a proxy, because Spring Data 4 has renamed the
 * writer's methods.
 */
@NullMarked
final class CacheWriters {
  private CacheWriters() {}

  /**
   * Returns a writer whose asynchronous lookups fail with the remedy, which Spring's own message
   * lacks.
   */
  static RedisCacheWriter blockingOnly(RedisCacheWriter blocking, boolean hasOwnReactiveFactory) {
    String remedy =
        hasOwnReactiveFactory
            ? "Remove your own ReactiveRedisConnectionFactory bean, because it overrides "
            : "Set ";
    return InterfaceProxy.of(
        RedisCacheWriter.class,
        (self, method, arguments) ->
            switch (CacheWriterMethod.of(method)) {
              case SUPPORTS_ASYNC -> true;
              case ASYNC_LOOKUP, ASYNC_PUT ->
                  throw new UnsupportedOperationException(
                      "A @Cacheable method that returns a Mono, a Flux or a CompletableFuture needs reactive access to Redis. "
                          + remedy
                          + ReactiveSetting.PROPERTY
                          + "=true");
              case WITH_STATISTICS ->
                  blockingOnly(counting(blocking, arguments), hasOwnReactiveFactory);
              default -> ReflectionUtils.invokeMethod(method, blocking, arguments);
            });
  }

  /**
   * Returns a writer that uses Lettuce for asynchronous lookups, and the client for all other
   * operations.
   *
   * @param master sends the queued writes, and must stay usable until the workers are destroyed
   */
  static RedisCacheWriter combining(
      RedisConnectionFactory blocking,
      RedisConnectionFactory master,
      ReactiveRedisConnectionFactory reactive,
      CacheWorkers workers) {
    return new CacheWriterRouting(
            RedisCacheWriter.nonLockingRedisCacheWriter(blocking),
            RedisCacheWriter.nonLockingRedisCacheWriter(master),
            RedisCacheWriter.nonLockingRedisCacheWriter(new BothFactories(blocking, reactive)),
            master,
            workers)
        .asWriter();
  }

  private static RedisCacheWriter counting(RedisCacheWriter writer, Object... arguments) {
    return writer.withStatisticsCollector((CacheStatisticsCollector) arguments[0]);
  }

  /** Spring's writer supports asynchronous lookups only if its factory has both types. */
  private record BothFactories(
      RedisConnectionFactory blocking, ReactiveRedisConnectionFactory reactive)
      implements RedisConnectionFactory, ReactiveRedisConnectionFactory {
    @Override
    public RedisConnection getConnection() {
      return blocking.getConnection();
    }

    @Override
    public RedisClusterConnection getClusterConnection() {
      return blocking.getClusterConnection();
    }

    @Override
    public RedisSentinelConnection getSentinelConnection() {
      return blocking.getSentinelConnection();
    }

    @Override
    public boolean getConvertPipelineAndTxResults() {
      return blocking.getConvertPipelineAndTxResults();
    }

    @Override
    public ReactiveRedisConnection getReactiveConnection() {
      return reactive.getReactiveConnection();
    }

    @Override
    public ReactiveRedisClusterConnection getReactiveClusterConnection() {
      return reactive.getReactiveClusterConnection();
    }

    @Override
    public @Nullable DataAccessException translateExceptionIfPossible(RuntimeException failure) {
      return blocking.translateExceptionIfPossible(failure);
    }
  }
}
