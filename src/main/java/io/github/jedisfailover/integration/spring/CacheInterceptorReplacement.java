package io.github.jedisfailover.integration.spring;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheOperationInvoker;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.util.function.SingletonSupplier;

/**
 * Replaces Spring's cache interceptor for {@link CacheableFallback} and {@link CachedCall}. Neither
 * a cache nor an error handler can distinguish the puts of {@code @Cacheable} from a
 * {@code @CachePut}, or delay a method's result.
 */
@NullMarked
final class CacheInterceptorReplacement implements EarlyPostProcessor {
  /** Passes the call to {@code getCaches}, which Spring runs at the start of {@code execute}. */
  private static final ThreadLocal<@Nullable CachedCall> CALL = new ThreadLocal<>();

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
      CachedCall outer = CALL.get();
      CachedCall call =
          workers.obtain().isPresent() && CachedCall.isAsynchronous(method)
              ? new CachedCall(getErrorHandler())
              : null;
      CALL.set(call);
      try {
        return call == null
            ? super.execute(invoker, target, method, arguments)
            : call.afterWrites(
                super.execute(() -> call.invoke(invoker), target, method, arguments));
      } finally {
        CALL.set(outer);
      }
    }

    @Override
    protected Collection<? extends Cache> getCaches(
        CacheOperationInvocationContext<CacheOperation> context, CacheResolver resolver) {
      Collection<? extends Cache> caches = super.getCaches(context, resolver);
      if (context.getOperation() instanceof CacheableOperation && fallback.obtain().isPresent()) {
        caches = caches.stream().map(fallback.obtain().get()::withFallback).toList();
      }
      CachedCall call = CALL.get();
      return call == null ? caches : caches.stream().map(call::track).toList();
    }
  }
}
