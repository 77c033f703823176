package io.github.jedisfailover.integration.spring;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheOperationInvoker;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.function.SingletonSupplier;

/**
 * Replaces Spring's cache interceptor for {@link CacheableFallback} and {@link CacheWorkers}.
 * Neither a cache nor an error handler can distinguish the puts of {@code @Cacheable} from a
 * {@code @CachePut}, or delay a method's result.
 */
@NullMarked
final class CacheInterceptorReplacement implements BeanPostProcessor, PriorityOrdered {
  private final BeanFactory beans;
  private final SingletonSupplier<Optional<CacheableFallback>> fallback;
  private final SingletonSupplier<Optional<CacheWorkers>> workers;

  CacheInterceptorReplacement(BeanFactory beans) {
    this.beans = beans;
    fallback = lazily(beans, CacheableFallback.class);
    workers = lazily(beans, CacheWorkers.class);
  }

  /** A post-processor must not create other beans early. */
  private static <T> SingletonSupplier<Optional<T>> lazily(BeanFactory beans, Class<T> type) {
    return SingletonSupplier.of(() -> beans.getBeanProvider(type).stream().findFirst());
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

  private final class Interceptor extends CacheInterceptor {
    private static final long serialVersionUID = 1L;

    @Override
    protected @Nullable Object execute(
        CacheOperationInvoker invoker, Object target, Method method, @Nullable Object[] arguments) {
      CacheWorkers threads = workers.obtain().orElse(null);
      if (threads == null) {
        return super.execute(invoker, target, method, arguments);
      }
      CompletableFuture<Boolean> observed = new CompletableFuture<>();
      try {
        return super.execute(
            () -> threads.deliver(invoker.invoke(), method.getReturnType(), observed),
            target,
            method,
            arguments);
      } finally {
        observed.complete(true);
      }
    }

    @Override
    protected Collection<? extends Cache> getCaches(
        CacheOperationInvocationContext<CacheOperation> context, CacheResolver resolver) {
      Collection<? extends Cache> caches = super.getCaches(context, resolver);
      return context.getOperation() instanceof CacheableOperation && fallback.obtain().isPresent()
          ? caches.stream().map(fallback.obtain().get()::withFallback).toList()
          : caches;
    }
  }
}
