package io.github.jedisfailover.integration.spring;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.Collection;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.ClassUtils;

/**
 * Gives {@code @Cacheable} operations a {@link FallbackCache}. It replaces Spring's interceptor,
 * because neither a cache nor an error handler can distinguish their puts from a {@code @CachePut}.
 */
@NullMarked
final class CacheableFallback implements BeanPostProcessor, PriorityOrdered {
  static final String PROPERTY = "jedis-failover.cacheable-fallback";

  private static final boolean HAS_MICROMETER =
      ClassUtils.isPresent(
          "io.micrometer.core.instrument.MeterRegistry", CacheableFallback.class.getClassLoader());

  private final BeanFactory beans;

  CacheableFallback(BeanFactory beans) {
    this.beans = beans;
  }

  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean.getClass() != CacheInterceptor.class) {
      return bean;
    }
    CacheInterceptor original = (CacheInterceptor) bean;
    CacheInterceptor replacement = new Interceptor();
    replacement.configure(
        original::getErrorHandler, original::getKeyGenerator, original::getCacheResolver, null);
    replacement.setCacheOperationSource(original.getCacheOperationSource());
    replacement.setBeanFactory(beans);
    return replacement;
  }

  /** A transaction defers the put, so the fallback must be inside its decorator. */
  private Cache withFallback(Cache cache) {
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

  private final class Interceptor extends CacheInterceptor {
    private static final long serialVersionUID = 1L;

    @Override
    protected Collection<? extends Cache> getCaches(
        CacheOperationInvocationContext<CacheOperation> context, CacheResolver resolver) {
      Collection<? extends Cache> caches = super.getCaches(context, resolver);
      return context.getOperation() instanceof CacheableOperation
          ? caches.stream().map(CacheableFallback.this::withFallback).toList()
          : caches;
    }
  }
}
