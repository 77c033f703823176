package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.EmbeddedMonitor;
import io.github.jedisfailover.RedisFailover;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.util.Pool;

/** Finds the beans by which an application configures its Redis connection itself. */
@NullMarked
final class OwnBeans {
  private OwnBeans() {}

  /** Matches if a bean may be a client of this library. */
  static final class OnClient implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      ListableBeanFactory beans = context.getBeanFactory();
      return beans != null && hasClient(beans);
    }
  }

  /** The answer is meaningful only while the auto-configuration has defined no client. */
  static boolean hasClient(ListableBeanFactory beans) {
    return clientTypes().anyMatch(type -> has(beans, type));
  }

  /**
   * Whether the application has a client or connection details beside the auto-configured beans.
   */
  static boolean configureConnection(ConfigurableListableBeanFactory beans) {
    return Stream.concat(clientTypes(), Stream.of(JedisFailoverConnectionDetails.class))
        .flatMap(type -> Stream.of(beans.getBeanNamesForType(type, true, false)))
        .anyMatch(name -> !isAutoConfigured(name, beans));
  }

  private static boolean isAutoConfigured(String name, ConfigurableListableBeanFactory beans) {
    return beans.containsBeanDefinition(name)
        && JedisFailoverAutoConfiguration.class
            .getName()
            .equals(beans.getBeanDefinition(name).getFactoryBeanName());
  }

  private static Stream<Class<?>> clientTypes() {
    return Stream.of(RedisFailover.class, UnifiedJedis.class, Pool.class, EmbeddedMonitor.class);
  }

  static boolean hasConnectionDetails(ListableBeanFactory beans) {
    return has(beans, JedisFailoverConnectionDetails.class);
  }

  private static boolean has(ListableBeanFactory beans, Class<?> type) {
    return beans.getBeanNamesForType(type, true, false).length > 0;
  }
}
