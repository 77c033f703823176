package io.github.jedisfailover.integration.spring;

import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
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
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Creates the writer of Boot's cache manager. It is a proxy, because Spring Data 4 has renamed the
 * writer's methods.
 */
@NullMarked
final class CacheWriters {
  private static final Set<String> CLEARS = Set.of("clean", "clear", "invalidate");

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
    return Proxies.of(
        RedisCacheWriter.class,
        (self, method, arguments) ->
            switch (method.getName()) {
              case "supportsAsyncRetrieve" -> true;
              case "retrieve", "store" ->
                  throw new UnsupportedOperationException(
                      "A @Cacheable method that returns a Mono, a Flux or a CompletableFuture needs reactive access to Redis. "
                          + remedy
                          + ReactiveSetting.PROPERTY
                          + "=true");
              case "withStatisticsCollector" ->
                  blockingOnly(counting(blocking, arguments), hasOwnReactiveFactory);
              default -> ReflectionUtils.invokeMethod(method, blocking, arguments);
            });
  }

  /**
   * Returns a writer that uses Lettuce for asynchronous lookups, and the client for all other
   * operations.
   */
  static RedisCacheWriter combining(
      RedisConnectionFactory blocking,
      ReactiveRedisConnectionFactory reactive,
      CacheWorkers workers) {
    return combining(
        RedisCacheWriter.nonLockingRedisCacheWriter(blocking),
        RedisCacheWriter.nonLockingRedisCacheWriter(new BothFactories(blocking, reactive)),
        workers);
  }

  private static RedisCacheWriter combining(
      RedisCacheWriter blocking, RedisCacheWriter reactive, CacheWorkers workers) {
    return Proxies.of(
        RedisCacheWriter.class,
        (self, method, arguments) ->
            switch (method.getName()) {
              case "supportsAsyncRetrieve" -> true;
              case "retrieve" ->
                  workers
                      .settled((String) arguments[0], key(method, arguments))
                      .thenCompose(
                          settled ->
                              (CompletableFuture<?>)
                                  Objects.requireNonNull(
                                      ReflectionUtils.invokeMethod(method, reactive, arguments)));
              case "store" ->
                  workers.submit(
                      (String) arguments[0],
                      key(method, arguments),
                      () ->
                          blocking.put(
                              (String) arguments[0],
                              (byte[]) arguments[1],
                              (byte[]) arguments[2],
                              (Duration) arguments[3]));
              case "withStatisticsCollector" ->
                  combining(counting(blocking, arguments), counting(reactive, arguments), workers);
              case "put", "remove", "evict", "evictIfPresent", "clean", "clear", "invalidate" ->
                  CacheWriteScope.defersWrites()
                      ? defer(blocking, workers, method, arguments)
                      : runInOrder(blocking, workers, method, arguments);
              case "get", "putIfAbsent" -> runInOrder(blocking, workers, method, arguments);
              default -> ReflectionUtils.invokeMethod(method, blocking, arguments);
            });
  }

  private static @Nullable ByteBuffer key(Method method, Object... arguments) {
    return CLEARS.contains(method.getName()) ? null : ByteBuffer.wrap((byte[]) arguments[1]);
  }

  /**
   * Returns false, which Spring's caches also return if they do not know whether an entry existed.
   */
  private static boolean defer(
      RedisCacheWriter writer, CacheWorkers workers, Method method, Object... arguments) {
    boolean optional = FailFastScope.isActive();
    Runnable write =
        () -> {
          try {
            FailFastScope.<@Nullable Object>with(
                optional, () -> ReflectionUtils.invokeMethod(method, writer, arguments));
          } catch (RuntimeException failure) {
            if (!optional || !FallbackCache.isOutage(failure)) {
              throw failure;
            }
          }
        };
    CacheWriteScope.report(workers.submit((String) arguments[0], key(method, arguments), write));
    return false;
  }

  private static @Nullable Object runInOrder(
      RedisCacheWriter writer, CacheWorkers workers, Method method, Object... arguments) {
    String cache = (String) arguments[0];
    ByteBuffer key = key(method, arguments);
    if (FailFastScope.isActive() && workers.isPending(cache, key)) {
      throw new JedisConnectionException(
          "An earlier write to the cache entry is waiting for Redis");
    }
    workers.awaitSettled(cache, key);
    return ReflectionUtils.invokeMethod(method, writer, arguments);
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
