package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisServers;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Queries the application's health while a replica is down. {@link OverallHealthIT} runs it with
 * Actuator on Boot 3 and 4, so it calls Boot by reflection.
 */
class HealthEndpointChecks {
  private static final RedisServers SERVERS = RedisServers.open();
  private static final RedisGroup GROUP = SERVERS.group(2);

  @EnableAutoConfiguration
  static class Application {}

  @BeforeAll
  static void degrade() {
    GROUP.replicas().get(0).kill();
  }

  @AfterAll
  static void stop() {
    SERVERS.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
                                                   | UP
          =down,out-of-service,degraded,up,unknown | DEGRADED
          [0]=degraded                             | DEGRADED
          """)
  void itStaysUpUnlessTheApplicationSetsAnOrder(String order, String expected) {
    String nodes =
        Arrays.stream(GROUP.addresses()).map(Object::toString).collect(Collectors.joining(","));
    try (ConfigurableApplicationContext context =
        new SpringApplicationBuilder(Application.class)
            .web(WebApplicationType.NONE)
            .properties(
                "jedis-failover.nodes=" + nodes,
                "spring.main.banner-mode=off",
                "spring.data.redis.repositories.enabled=false",
                "management.health.diskspace.enabled=false")
            .run(order == null ? "--unused" : "--" + StatusOrder.PROPERTY + order)) {
      Object endpoint = context.getBean("healthEndpoint");
      await()
          .untilAsserted(() -> assertThat(status(endpoint, "jedisFailover")).isEqualTo("DEGRADED"));
      assertThat(status(endpoint)).isEqualTo(expected);
    }
  }

  private static String status(Object endpoint, String... path) {
    Method query = ClassUtils.getMethod(endpoint.getClass(), "healthForPath", String[].class);
    Object health = ReflectionUtils.invokeMethod(query, endpoint, (Object) path);
    Method status = ClassUtils.getMethod(health.getClass(), "getStatus");
    ReflectionUtils.makeAccessible(status);
    return String.valueOf(ReflectionUtils.invokeMethod(status, health));
  }
}
