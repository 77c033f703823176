package io.github.jedisfailover.samples.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.util.StringUtils.collectionToCommaDelimitedString;

import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.data.redis.test.autoconfigure.DataRedisTest;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Tests one component against a single server. */
@DataRedisTest
@ImportAutoConfiguration(CacheAutoConfiguration.class)
@Import(Visits.class)
class VisitsIT {
  // Redis stops with the JVM, because Spring caches the context.
  static final ReplicatedRedis REDIS =
      ReplicatedRedis.builder().election(ElectionMode.NODES).replicas(0).start();

  @DynamicPropertySource
  static void redis(DynamicPropertyRegistry properties) {
    properties.add("jedis-failover.nodes", () -> collectionToCommaDelimitedString(REDIS.nodes()));
  }

  @Test
  void visitsAreCounted(@Autowired Visits visits) {
    assertThat(visits.count("me")).isEqualTo(1);
    assertThat(visits.count("me")).isEqualTo(2);
    assertThat(REDIS.master().command("GET", "visits:me")).isEqualTo("2");
  }
}
