package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.EmbeddedMonitor;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.integration.spring.internal.Proxies;
import io.github.jedisfailover.internal.base.jedis.ClientAccess;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.data.redis.connection.RedisConnectionFactory;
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
   * Returns the application's beans whose declared type may stand for a client of this library, or
   * for its addresses.
   */
  static List<String> possibleClients(ConfigurableListableBeanFactory beans) {
    return Stream.concat(
            clientTypes(),
            Stream.of(JedisFailoverConnectionDetails.class, RedisConnectionFactory.class))
        .flatMap(type -> Stream.of(beans.getBeanNamesForType(type, true, false)))
        .filter(name -> !isAutoConfigured(name, beans))
        .toList();
  }

  /** Returns whether such a bean is plain Jedis or another connection factory. */
  static boolean isOtherClient(Object bean) {
    if (Proxies.isDynamic(bean)) {
      return false;
    }
    Object target = Proxies.target(bean);
    return target instanceof UnifiedJedis jedis
        ? ClientAccess.of(jedis).isEmpty()
        : target instanceof Pool && !(target instanceof JedisFailoverPool)
            || target instanceof RedisConnectionFactory
                && !(target instanceof FailoverConnectionFactory);
  }

  private static boolean isAutoConfigured(String name, ConfigurableListableBeanFactory beans) {
    String owner =
        beans.containsBeanDefinition(name)
            ? String.valueOf(beans.getBeanDefinition(name).getFactoryBeanName())
            : "";
    return owner.equals(JedisFailoverAutoConfiguration.class.getName())
        || owner.startsWith("org.springframework.boot.");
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
