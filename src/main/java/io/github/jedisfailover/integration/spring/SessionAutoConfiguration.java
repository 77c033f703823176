package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.JedisVersion;
import java.lang.reflect.Method;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.core.MethodParameter;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.util.ClassUtils;

/**
 * Makes Spring Session read from the master, unless the application gives it a factory. A lagging
 * replica lacks a session that another instance has just created, and Spring Session would silently
 * start a new one.
 *
 * <p>The factory is not a bean, because a second one would appear in Boot's health check and in the
 * application's own lookups.
 */
@AutoConfiguration
@ConditionalOnEnabled
@ConditionalOnClass(name = {SessionAutoConfiguration.CONFIGURATION, JedisVersion.MARKER})
@NullMarked
final class SessionAutoConfiguration {
  static final String CONFIGURATION =
      "org.springframework.session.data.redis.config.annotation.web.http.AbstractRedisHttpSessionConfiguration";

  /** Spring Boot calls this constructor. */
  SessionAutoConfiguration() {}

  @Bean
  static EarlyPostProcessor jedisFailoverSessionReads(ConfigurableListableBeanFactory beans) {
    Class<?> type = ClassUtils.resolveClassName(CONFIGURATION, beans.getBeanClassLoader());
    return new EarlyPostProcessor() {
      @Override
      public Object postProcessBeforeInitialization(Object bean, String name) {
        RedisConnectionFactory ours =
            type.isInstance(bean)
                ? beans.getBeanProvider(RedisConnectionFactory.class).getIfUnique()
                : null;
        if (ours != null
            && DerivedFactory.isOurs(ours)
            && SpringMembers.SESSION_FACTORY.resolve().orElse(null) instanceof Method setter) {
          // This public setter takes the application's qualified factory, and then the fallback.
          Object qualified =
              beans.resolveDependency(
                  new DependencyDescriptor(new MethodParameter(setter, 0), false), name);
          Object fallback =
              new StaticListableBeanFactory(Map.of("sessions", DerivedFactory.atMaster(ours)))
                  .getBeanProvider(RedisConnectionFactory.class);
          SpringMembers.SESSION_FACTORY.of(bean, qualified, fallback);
        }
        return bean;
      }
    };
  }
}
