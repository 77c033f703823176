package io.github.jedisfailover.integration.spring;

import static io.github.jedisfailover.integration.spring.JedisFailoverHealthIndicator.DEGRADED;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.testing.RedisServers;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.actuate.endpoint.StatusAggregator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.util.ClassUtils;

/** Covers the rank of {@code DEGRADED} in the application's overall health. */
class OverallHealthIT {
  /** Stands in for Boot's bean definition, which needs Actuator on the class path. */
  private static final ApplicationContextInitializer<GenericApplicationContext> AGGREGATOR =
      context -> {
        String[] order = context.getEnvironment().getProperty(StatusOrder.PROPERTY, String[].class);
        var aggregator =
            new RootBeanDefinition(StatusAggregator.class, () -> StatusAggregator.of(order));
        aggregator.setResolvedFactoryMethod(
            ClassUtils.getMethod(StatusAggregator.class, "getDefault"));
        context.registerBeanDefinition("healthStatusAggregator", aggregator);
      };

  @ImportAutoConfiguration({
    JedisFailoverAutoConfiguration.class,
    JedisFailoverHealthAutoConfiguration.class
  })
  static class Application {}

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          any.other=1                                                                     | UP
          management.endpoint.health.status.order=down,out-of-service,degraded,up,unknown | DEGRADED
          """)
  void degradedRanksBelowUpUnlessTheApplicationSetsAnOrder(String property, String expected) {
    try (RedisServers servers = RedisServers.open();
        var context =
            new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .initializers(AGGREGATOR)
                .properties(property, "jedis-failover.nodes=" + servers.start().address())
                .run("--spring.main.banner-mode=off")) {
      StatusAggregator aggregator = context.getBean(StatusAggregator.class);
      assertThat(aggregator.getAggregateStatus(Status.UP, DEGRADED)).hasToString(expected);
      assertThat(aggregator.getAggregateStatus(DEGRADED)).isEqualTo(DEGRADED);
      assertThat(aggregator.getAggregateStatus(Status.UP, DEGRADED, Status.DOWN))
          .isEqualTo(Status.DOWN);
    }
  }

  @Tag("spring")
  @ParameterizedTest
  @ValueSource(strings = {BootBuild.BOOT_3, BootBuild.BOOT_4})
  void theEndpointReportsItOnEachVersion(String version, @TempDir Path directory) throws Exception {
    BootTests.run(directory, version, HealthEndpointChecks.class);
  }
}
