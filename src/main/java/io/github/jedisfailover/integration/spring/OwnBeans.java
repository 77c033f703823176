package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.EmbeddedMonitor;
import io.github.jedisfailover.RedisFailover;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.ListableBeanFactory;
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
    return Stream.of(RedisFailover.class, UnifiedJedis.class, Pool.class, EmbeddedMonitor.class)
        .anyMatch(type -> has(beans, type));
  }

  static boolean hasConnectionDetails(ListableBeanFactory beans) {
    return has(beans, JedisFailoverConnectionDetails.class);
  }

  private static boolean has(ListableBeanFactory beans, Class<?> type) {
    return beans.getBeanNamesForType(type, true, false).length > 0;
  }
}
