package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.integration.spring.internal.InterfaceProxy;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.interceptor.CacheOperationInvoker;
import org.springframework.core.KotlinDetector;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * One call of an asynchronous cached method, whose result waits for the call's writes to Redis.
 * Thread-safe.
 */
@NullMarked
final class CachedCall {
  private static final Set<Class<?>> RESULT_TYPES =
      Set.of(
          Mono.class, Flux.class, Publisher.class, CompletableFuture.class, CompletionStage.class);

  private final CacheErrorHandler errors;
  private final Lock lock = new ReentrantLock();
  private final List<CompletableFuture<?>> writes = new ArrayList<>();
  private volatile boolean usesRedis;
  private volatile @Nullable Object returned;

  CachedCall(CacheErrorHandler errors) {
    this.errors = errors;
  }

  static boolean isAsynchronous(Method method) {
    return RESULT_TYPES.contains(method.getReturnType())
        || KotlinDetector.isSuspendingFunction(method);
  }

  /** Invokes the application's method. */
  @Nullable Object invoke(CacheOperationInvoker method) {
    Object result = method.invoke();
    returned = result;
    return result;
  }

  /**
   * Returns a view of a cache whose writes belong to this call, on whichever thread Spring makes
   * them.
   */
  Cache track(Cache cache) {
    if (!(cache.getNativeCache() instanceof RedisCacheWriter)) {
      return cache;
    }
    usesRedis = true;
    return InterfaceProxy.of(
        Cache.class,
        (self, method, arguments) -> {
          Supplier<@Nullable Object> operation =
              () -> ReflectionUtils.invokeMethod(method, cache, arguments);
          return isDeferred(method)
              ? CacheWriteScope.with(
                  write -> add(write, failure -> handle(failure, cache, method, arguments)),
                  operation)
              : operation.get();
        });
  }

  /**
   * An eviction before the invocation blocks where it can, because it must precede the method's
   * body.
   */
  private static boolean isDeferred(Method method) {
    return switch (method.getName()) {
      case "put", "evict", "clear" -> true;
      case "evictIfPresent", "invalidate" -> CacheWriteScope.isEventLoop();
      default -> false;
    };
  }

  private void handle(RuntimeException failure, Cache cache, Method method, Object... arguments) {
    switch (method.getName()) {
      case "put" -> errors.handleCachePutError(failure, cache, arguments[0], arguments[1]);
      case "evict", "evictIfPresent" -> errors.handleCacheEvictError(failure, cache, arguments[0]);
      default -> errors.handleCacheClearError(failure, cache);
    }
  }

  private void add(CompletableFuture<?> write, Consumer<RuntimeException> onFailure) {
    lock.lock();
    try {
      writes.add(
          Mono.fromFuture(write)
              .onErrorResume(
                  RuntimeException.class,
                  failure -> Mono.fromRunnable(() -> onFailure.accept(failure)))
              .toFuture());
    } finally {
      lock.unlock();
    }
  }

  /** Each write is taken once, so that a retry does not see the failure of an earlier attempt. */
  private CompletableFuture<Void> takeWrites() {
    lock.lock();
    try {
      CompletableFuture<Void> all =
          CompletableFuture.allOf(writes.toArray(CompletableFuture<?>[]::new));
      writes.clear();
      return all;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns an equivalent of Spring's result that completes after the writes, or fails with them.
   */
  @Nullable Object afterWrites(@Nullable Object result) {
    if (!usesRedis) {
      return result;
    }
    if (result instanceof CompletableFuture<?> future) {
      return delay(future);
    }
    if (result instanceof Publisher<?> publisher) {
      return delay(publisher);
    }
    CacheWriteScope.report(takeWrites());
    return result;
  }

  private Publisher<?> delay(Publisher<?> result) {
    Mono<Void> earlyEvictions = Mono.fromFuture(takeWrites(), true);
    Mono<Void> written = Mono.fromFuture(this::takeWrites, true);
    return result instanceof Mono<?> mono
        ? earlyEvictions
            .then(mono)
            .singleOptional()
            .flatMap(value -> written.then(Mono.justOrEmpty(value)))
        : Flux.<Object>concat(earlyEvictions, result, written);
  }

  private CompletableFuture<?> delay(CompletableFuture<?> result) {
    CompletableFuture<?> delayed =
        result.thenCompose(value -> takeWrites().thenApply(done -> value));
    delayed.whenComplete(
        (value, failure) -> {
          // Cancelling a stage that Spring has added would only suppress its write.
          if (delayed.isCancelled() && result.equals(returned)) {
            result.cancel(true);
          }
        });
    return delayed;
  }
}
