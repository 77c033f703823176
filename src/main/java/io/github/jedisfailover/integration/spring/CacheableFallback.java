package io.github.jedisfailover.integration.spring;

import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.util.ClassUtils;

/** Gives {@code @Cacheable} operations a {@link FallbackCache}. */
@NullMarked
final class CacheableFallback {
  static final String PROPERTY = "jedis-failover.cacheable-fallback";

  private static final boolean HAS_MICROMETER =
      ClassUtils.isPresent(
          "io.micrometer.core.instrument.MeterRegistry", CacheableFallback.class.getClassLoader());

  private final BeanFactory beans;

  CacheableFallback(BeanFactory beans) {
    this.beans = beans;
  }

  /** A transaction defers the put, so the fallback must be inside its decorator. */
  Cache withFallback(Cache cache) {
    return cache instanceof TransactionAwareCacheDecorator deferring
        ? new TransactionAwareCacheDecorator(withFallback(deferring.getTargetCache()))
        : new FallbackCache(cache, this::count);
  }

  private void count(String cache, String operation) {
    if (HAS_MICROMETER) {
      MeterRegistry registry = beans.getBeanProvider(MeterRegistry.class).getIfUnique();
      if (registry != null) {
        registry
            .counter("jedis.failover.cacheable.skipped", "cache", cache, "operation", operation)
            .increment();
      }
    }
  }
}
