package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.integration.spring.internal.Proxies;
import io.github.jedisfailover.integration.spring.internal.ReactiveConnectionFactory;
import org.jspecify.annotations.NullMarked;
import org.springframework.data.redis.core.ReactiveRedisTemplate;

/**
 * Makes Spring Session's reactive indexed repository subscribe to the events of the client's
 * database. Spring Session assumes database 0 for every factory except Spring Data's own.
 */
@NullMarked
final class ReactiveSessionDatabase implements EarlyPostProcessor {
  static final String REPOSITORY =
      "org.springframework.session.data.redis.ReactiveRedisIndexedSessionRepository";

  private final Class<?> repository = Reflective.type(REPOSITORY).orElseThrow();

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (repository.isInstance(bean)
        && SpringMembers.SESSION_OPERATIONS.of(bean) instanceof ReactiveRedisTemplate<?, ?> template
        && Proxies.availableTarget(template.getConnectionFactory()).orElse(null)
            instanceof ReactiveConnectionFactory factory) {
      SpringMembers.SESSION_DATABASE.of(bean, factory.database());
    }
    return bean;
  }
}
