package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.integration.spring.internal.InterfaceProxy;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.data.redis.cache.CacheStatisticsCollector;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Mono;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Routes each call of the reactive cache's writer, after the queued writes to its key.
 *
 * @param blocking serves the calls that block their thread
 * @param queued sends the queued writes
 * @param reactive serves asynchronous lookups
 * @param master has the connections of {@code queued}
 */
@NullMarked
record CacheWriterRouting(
    RedisCacheWriter blocking,
    RedisCacheWriter queued,
    RedisCacheWriter reactive,
    RedisConnectionFactory master,
    CacheWorkers workers) {
  /** For {@code cacheable-fallback}, an older backlog is an outage, like a frozen server. */
  private static final Duration HEALTHY_BACKLOG = Duration.ofSeconds(1);

  RedisCacheWriter asWriter() {
    return InterfaceProxy.of(
        RedisCacheWriter.class, (self, method, arguments) -> route(method, arguments));
  }

  private @Nullable Object route(Method method, Object... arguments) {
    return switch (CacheWriterMethod.of(method)) {
      case SUPPORTS_ASYNC -> true;
      case ASYNC_LOOKUP -> retrieve(method, arguments);
      case ASYNC_PUT -> workers.submit(put(false, arguments));
      case BLOCKING_LOOKUP -> runInOrder(target(arguments), method, arguments);
      case PUT -> write(put(FailFastScope.isActive(), arguments), method, arguments);
      case EVICTION ->
          write(removal(CacheWrite.Kind.EVICTION, method, arguments), method, arguments);
      case CLEAR -> write(removal(CacheWrite.Kind.CLEAR, method, arguments), method, arguments);
      case ANY_COMMAND, UNKNOWN -> {
        workers.awaitSettled();
        yield ReflectionUtils.invokeMethod(method, blocking, arguments);
      }
      case WITH_STATISTICS -> counting((CacheStatisticsCollector) arguments[0]).asWriter();
      case STATISTICS -> ReflectionUtils.invokeMethod(method, blocking, arguments);
    };
  }

  private static ByteBuffer target(Object... arguments) {
    return ByteBuffer.wrap((byte[]) arguments[1]);
  }

  private CompletableFuture<?> retrieve(Method method, Object... arguments) {
    return workers
        .settled((String) arguments[0], target(arguments))
        .thenCompose(
            settled ->
                (CompletableFuture<?>)
                    Objects.requireNonNull(
                        ReflectionUtils.invokeMethod(method, reactive, arguments)));
  }

  private CacheWrite put(boolean optional, Object... arguments) {
    String cache = (String) arguments[0];
    byte[] key = (byte[]) arguments[1];
    return new CacheWrite(
        optional ? CacheWrite.Kind.OPTIONAL_PUT : CacheWrite.Kind.PUT,
        cache,
        target(arguments),
        inScope(
            optional, () -> queued.put(cache, key, (byte[]) arguments[2], (Duration) arguments[3])),
        inScope(optional, () -> SpringMembers.EVICT.of(queued, cache, key)));
  }

  private static Runnable inScope(boolean failFast, Runnable command) {
    return () ->
        FailFastScope.with(
            failFast,
            () -> {
              command.run();
              return true;
            });
  }

  private CacheWrite removal(CacheWrite.Kind kind, Method method, Object... arguments) {
    return new CacheWrite(
        kind,
        (String) arguments[0],
        target(arguments),
        () -> ReflectionUtils.invokeMethod(method, queued, arguments),
        null);
  }

  /**
   * A queued write returns false, as Spring's caches do if they do not know whether an entry
   * existed.
   */
  private @Nullable Object write(CacheWrite write, Method method, Object... arguments) {
    if (!CacheWriteScope.defersWrites()) {
      return runInOrder(write.key(), method, arguments);
    }
    CompletableFuture<?> outcome = workers.submit(write);
    CacheWriteScope.report(
        write.kind() == CacheWrite.Kind.OPTIONAL_PUT
            ? Mono.fromFuture(outcome)
                .onErrorComplete(CacheWriterRouting::skipsOptionalPut)
                .toFuture()
            : outcome);
    return false;
  }

  private static boolean skipsOptionalPut(Throwable failure) {
    return failure instanceof QueryTimeoutException || FallbackCache.isOutage(failure);
  }

  private @Nullable Object runInOrder(
      @Nullable ByteBuffer key, Method method, Object... arguments) {
    String cache = (String) arguments[0];
    if (FailFastScope.isActive()) {
      workers
          .backlog(cache, key)
          .ifPresent(age -> awaitUnlessDown(cache, key, HEALTHY_BACKLOG.minus(age)));
    } else {
      workers.awaitSettled(cache, key);
    }
    return ReflectionUtils.invokeMethod(method, blocking, arguments);
  }

  /** A queued write alone is no outage. The miss would queue a put, and so cause the next miss. */
  private void awaitUnlessDown(String cache, @Nullable ByteBuffer key, Duration limit) {
    if (!limit.isNegative()) {
      try (RedisConnection connection = master.getConnection()) {
        connection.ping(); // This fails at once if the master is down.
      }
    }
    if (!workers.settlesWithin(cache, key, limit)) {
      throw new JedisConnectionException(
          "An earlier write to the cache entry is waiting for Redis");
    }
  }

  private CacheWriterRouting counting(CacheStatisticsCollector statistics) {
    return new CacheWriterRouting(
        blocking.withStatisticsCollector(statistics),
        queued.withStatisticsCollector(statistics),
        reactive.withStatisticsCollector(statistics),
        master,
        workers);
  }
}
