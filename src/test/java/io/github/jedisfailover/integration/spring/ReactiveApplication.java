package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.testing.RedisNode;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisReactiveAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** An application context with {@code jedis-failover.reactive}. */
final class ReactiveApplication {
  private ReactiveApplication() {}

  /**
   * @param settings properties without the library's prefix
   */
  static ApplicationContextRunner with(String... settings) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                JedisFailoverAutoConfiguration.class,
                ReactiveAutoConfiguration.class,
                JedisFailoverCacheAutoConfiguration.class,
                DataRedisAutoConfiguration.class,
                DataRedisReactiveAutoConfiguration.class,
                CacheAutoConfiguration.class))
        .withPropertyValues(
            "spring.cache.type=redis",
            "jedis-failover.reactive=true",
            "jedis-failover.start-timeout=60s",
            "jedis-failover.call-timeout=60s")
        .withPropertyValues(
            Stream.of(settings).map("jedis-failover."::concat).toArray(String[]::new));
  }

  static ApplicationContextRunner at(RedisNode server) {
    return with("nodes=" + server.address());
  }

  static String list(List<?> addresses) {
    return addresses.stream().map(Object::toString).collect(Collectors.joining(","));
  }
}
