package io.github.jedisfailover.integration.spring;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.core.Ordered;
import org.springframework.data.redis.cache.RedisCacheManager.RedisCacheManagerBuilder;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.util.ClassUtils;

/**
 * Creates a {@code RedisCacheManagerBuilderCustomizer}, whose package differs between Boot 3 and
 * Boot 4. It runs first, so that the application's customizers can override it.
 *
 * @param <T> the customizer's type, which stays unresolved so that Spring calls {@link
 *     #getObjectType}
 */
@NullMarked
final class CacheManagerCustomizer<T> implements FactoryBean<T> {
  private static final ClassLoader LOADER = CacheManagerCustomizer.class.getClassLoader();

  /** Without Boot's cache support, only {@code Ordered} remains, and nothing uses the bean. */
  private static final Class<?>[] INTERFACES =
      Stream.of(
              "org.springframework.boot.cache.autoconfigure.RedisCacheManagerBuilderCustomizer",
              "org.springframework.boot.autoconfigure.cache.RedisCacheManagerBuilderCustomizer",
              Ordered.class.getName())
          .filter(name -> ClassUtils.isPresent(name, LOADER))
          .map(name -> ClassUtils.resolveClassName(name, LOADER))
          .toArray(Class<?>[]::new);

  private final Consumer<RedisCacheManagerBuilder> customization;

  CacheManagerCustomizer(Consumer<RedisCacheManagerBuilder> customization) {
    this.customization = customization;
  }

  @Override
  public Class<?> getObjectType() {
    return INTERFACES[0];
  }

  @Override
  @SuppressWarnings("unchecked") // T stands for the first interface.
  public T getObject() {
    InvocationHandler handler =
        (self, method, arguments) ->
            switch (method.getName()) {
              case "customize" -> {
                customization.accept((RedisCacheManagerBuilder) arguments[0]);
                yield null;
              }
              case "getOrder" -> Ordered.HIGHEST_PRECEDENCE;
              case "equals" -> self == arguments[0];
              case "hashCode" -> System.identityHashCode(self);
              default -> toString();
            };
    return (T) Proxy.newProxyInstance(LOADER, INTERFACES, handler);
  }

  /**
   * Registers the class lookups and the proxies of the customizer and its writer for a native
   * image.
   */
  static final class Hints implements RuntimeHintsRegistrar {
    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
      Stream.of(INTERFACES).forEach(hints.reflection()::registerType);
      hints.proxies().registerJdkProxy(INTERFACES).registerJdkProxy(RedisCacheWriter.class);
      hints.reflection().registerType(RedisCacheWriter.class, MemberCategory.INVOKE_PUBLIC_METHODS);
    }
  }
}
