package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.util.StringUtils.collectionToCommaDelimitedString;

import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.Waits;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** The test kit under an application's own test, as the page on Spring Boot shows it. */
@SpringBootTest
@DirtiesContext // the tests that follow in this JVM count what is left
@Tag("quick")
class SpringBootTestIT {
  static final ReplicatedRedis REDIS =
      ReplicatedRedis.builder().downAfter(Waits.NEVER_EXPIRES).start();

  @DynamicPropertySource
  static void redis(DynamicPropertyRegistry properties) {
    properties.add("jedis-failover.nodes", () -> collectionToCommaDelimitedString(REDIS.nodes()));
    properties.add(
        "jedis-failover.monitors",
        () -> collectionToCommaDelimitedString(REDIS.monitorAddresses()));
  }

  @AfterAll
  static void stop() {
    REDIS.close();
  }

  @Test
  void survivesTheDeathOfTheMaster(@Autowired StringRedisTemplate redis) {
    redis.opsForValue().set("k", "before");
    REDIS.awaitReplicasInSync();
    REDIS.killMaster();
    assertThat(redis.opsForValue().getAndSet("k", "after")).isEqualTo("before");
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {}
}
