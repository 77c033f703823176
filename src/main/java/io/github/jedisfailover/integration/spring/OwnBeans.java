package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.EmbeddedMonitor;
import io.github.jedisfailover.RedisFailover;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.ListableBeanFactory;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.util.Pool;

/** Finds the beans by which an application configures its Redis connection itself. */
@NullMarked
final class OwnBeans {
  private OwnBeans() {}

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
