package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.testing.RedisNode;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.util.ClassUtils;

/** An application context with the reactive cache, on any supported version of Spring Boot. */
final class CacheApplication {
  private static final String CONFIGURATIONS =
      ".*[.](JedisFailover(Cache)?|Reactive|(Data)?Redis(Reactive)?|Cache)AutoConfiguration";

  private CacheApplication() {}

  static ApplicationContextRunner at(RedisNode server) {
    Class<?>[] configurations =
        ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
            .filter(name -> name.matches(CONFIGURATIONS))
            .map(name -> ClassUtils.resolveClassName(name, null))
            .toArray(Class<?>[]::new);
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(configurations))
        .withPropertyValues(
            "spring.cache.type=redis",
            "jedis-failover.nodes=" + server.address(),
            "jedis-failover.reactive=true",
            "jedis-failover.start-timeout=60s",
            "jedis-failover.call-timeout=60s");
  }
}
