package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.EmbeddedMonitor;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.internal.jedis.JedisVersion;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.util.Pool;

/**
 * Stops the startup if {@code jedis-failover.*} properties are set but do not activate {@link
 * JedisFailoverAutoConfiguration}. Boot would otherwise connect its own client to localhost.
 */
@AutoConfiguration(after = JedisFailoverAutoConfiguration.class)
@ConditionalOnBooleanProperty(name = "jedis-failover.enabled", matchIfMissing = true)
@ConditionalOnClass(name = JedisVersion.MARKER)
@ConditionalOnMissingBean(JedisFailoverProperties.class)
final class UnusedSettingsAutoConfiguration {
  /** Spring Boot calls this constructor. */
  UnusedSettingsAutoConfiguration() {}

  /** Runs before any bean is created, also with lazy initialization. */
  @Bean
  static BeanFactoryPostProcessor jedisFailoverUnusedSettings(Environment environment) {
    return beans -> check(environment, beans);
  }

  private static void check(Environment environment, ListableBeanFactory beans) {
    MarkedProperties.refuseIn(environment);
    List<String> names = GivenProperty.in(environment).stream().map(GivenProperty::name).toList();
    if (names.isEmpty()) {
      return;
    }
    JedisFailoverProperties properties = JedisFailoverProperties.of(environment);
    if (!properties.hasAddresses() && !hasOwnBean(beans)) {
      throw new WrongSettingException(
          new IllegalArgumentException(
              "No Redis address is configured, although these properties are set: "
                  + String.join(", ", names)
                  + ". Set jedis-failover.nodes, jedis-failover.sentinels or jedis-failover.uri, or"
                  + " set jedis-failover.enabled to false."));
    }
  }

  /** An application that builds its own client may read the properties itself. */
  private static boolean hasOwnBean(ListableBeanFactory beans) {
    return Stream.of(
            JedisFailoverConnectionDetails.class,
            RedisFailover.class,
            UnifiedJedis.class,
            Pool.class,
            EmbeddedMonitor.class)
        .anyMatch(type -> beans.getBeanNamesForType(type, true, false).length > 0);
  }
}
