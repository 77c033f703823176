package io.github.jedisfailover.integration.spring;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Objects;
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
  static RedisCacheWriter blockingOnly(RedisCacheWriter blocking) {
    return Proxies.of(
        RedisCacheWriter.class,
        (self, method, arguments) ->
            switch (method.getName()) {
              case "supportsAsyncRetrieve" -> true;
              case "retrieve", "store" ->
                  throw new UnsupportedOperationException(
                      "A @Cacheable method that returns a Mono, a Flux or a CompletableFuture needs reactive access to Redis. Set "
                          + ReactiveSetting.PROPERTY
                          + "=true");
              case "withStatisticsCollector" -> blockingOnly(counting(blocking, arguments));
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
                  workers.deliver(
                      (CompletableFuture<?>)
                          Objects.requireNonNull(
                              ReflectionUtils.invokeMethod(method, reactive, arguments)));
              case "store" ->
                  workers.run(
                      () ->
                          blocking.put(
                              (String) arguments[0],
                              (byte[]) arguments[1],
                              (byte[]) arguments[2],
                              (Duration) arguments[3]));
              case "withStatisticsCollector" ->
                  combining(counting(blocking, arguments), counting(reactive, arguments), workers);
              default ->
                  isWriteOnLettucesThread(method)
                      ? workers.runLater(
                          () -> ReflectionUtils.invokeMethod(method, blocking, arguments))
                      : ReflectionUtils.invokeMethod(method, blocking, arguments);
            });
  }

  /**
   * The application has called {@code Cache.put}, {@code evict} or {@code clear} from a reactive
   * callback. Spring allows deferring those.
   */
  private static boolean isWriteOnLettucesThread(Method method) {
    return method.getReturnType() == void.class
        && Thread.currentThread().getName().startsWith("lettuce-");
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
