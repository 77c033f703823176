package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.integration.spring.internal.Proxies;
import io.github.jedisfailover.integration.spring.internal.ReactiveConnectionFactory;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.data.redis.core.ReactiveRedisTemplate;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Makes Spring Session's reactive indexed repository subscribe to the events of the client's
 * database. Spring Session assumes database 0 for every factory except Spring Data's own.
 */
@NullMarked
final class ReactiveSessionDatabase implements BeanPostProcessor {
  static final String REPOSITORY =
      "org.springframework.session.data.redis.ReactiveRedisIndexedSessionRepository";

  private final Class<?> repository = Reflective.type(REPOSITORY).orElseThrow();

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (repository.isInstance(bean)
        && Reflective.get(repository, bean, "getSessionRedisOperations")
            instanceof ReactiveRedisTemplate<?, ?> template
        && Proxies.availableTarget(template.getConnectionFactory()).orElse(null)
            instanceof ReactiveConnectionFactory factory) {
      ReflectionUtils.invokeMethod(
          ClassUtils.getMethod(repository, "setDatabase", int.class), bean, factory.database());
    }
    return bean;
  }
}
