package io.github.jedisfailover.integration.spring;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * The cache of a {@code @Cacheable} operation. During an outage, a lookup misses and a put is
 * skipped. Other failures reach the caller.
 */
@NullMarked
final class FallbackCache implements Cache {
  private final Cache cache;
  private final BiConsumer<String, String> onSkipped;

  /**
   * @param onSkipped receives the names of the cache and the operation
   */
  FallbackCache(Cache cache, BiConsumer<String, String> onSkipped) {
    this.cache = cache;
    this.onSkipped = onSkipped;
  }

  @Override
  public @Nullable ValueWrapper get(Object key) {
    return attempt("get", () -> cache.get(key));
  }

  @Override
  public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
    return attempt("get", () -> cache.get(key, type));
  }

  @Override
  public <T> @Nullable T get(Object key, Callable<T> method) {
    Invocation<T> invocation = new Invocation<>(key, method);
    try {
      return FailFastScope.<@Nullable T>with(true, () -> cache.get(key, invocation::result));
    } catch (RuntimeException e) {
      if (invocation.failure == null) {
        skip(invocation.hasRun ? "put" : "get", e);
      }
      return invocation.result();
    }
  }

  @Override
  public void put(Object key, @Nullable Object value) {
    attempt(
        "put",
        () -> {
          cache.put(key, value);
          return key;
        });
  }

  private <T> @Nullable T attempt(String operation, Supplier<@Nullable T> call) {
    try {
      return FailFastScope.<@Nullable T>with(true, call);
    } catch (RuntimeException e) {
      skip(operation, e);
      return null;
    }
  }

  /** A full disk or full memory counts too, because the server then rejects every put. */
  static boolean isOutage(@Nullable Throwable failure) {
    return failure != null
        && (failure instanceof JedisConnectionException
            || failure instanceof JedisDataException
                && String.valueOf(failure.getMessage()).matches("(MISCONF|OOM) .*")
            || isOutage(failure.getCause()));
  }

  private void skip(String operation, RuntimeException failure) {
    if (!isOutage(failure)) {
      throw failure;
    }
    onSkipped.accept(cache.getName(), operation);
  }

  @Override
  public String getName() {
    return cache.getName();
  }

  @Override
  public Object getNativeCache() {
    return cache.getNativeCache();
  }

  @Override
  public @Nullable CompletableFuture<?> retrieve(Object key) {
    return cache.retrieve(key);
  }

  @Override
  public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> method) {
    return cache.retrieve(key, method);
  }

  @Override
  public void evict(Object key) {
    cache.evict(key);
  }

  @Override
  public void clear() {
    cache.clear();
  }

  /** Runs the application's method at most once. Its own Redis calls wait as usual. */
  private static final class Invocation<T> {
    private final Object key;
    private final Callable<T> method;
    private boolean hasRun;
    private @Nullable T value;
    private @Nullable Exception failure;

    Invocation(Object key, Callable<T> method) {
      this.key = key;
      this.method = method;
    }

    @Nullable T result() {
      if (!hasRun) {
        hasRun = true;
        value = FailFastScope.<@Nullable T>with(false, this::run);
      }
      if (failure != null) {
        throw new ValueRetrievalException(key, method, failure);
      }
      return value;
    }

    private @Nullable T run() {
      try {
        return method.call();
      } catch (Exception e) {
        failure = e;
        return null;
      }
    }
  }
}
