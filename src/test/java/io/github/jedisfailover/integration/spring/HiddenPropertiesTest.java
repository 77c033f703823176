package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.testsupport.RandomPassword;
import io.github.jedisfailover.testsupport.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.core.io.support.SpringFactoriesLoader.ArgumentResolver;

/** Neither the stack trace nor the analysis of a failed start shows a part of a password. */
@Tag("random")
class HiddenPropertiesTest {
  /** Two nodes are too few, so every start fails before it opens a connection. */
  private static final ApplicationContextRunner RUNNER =
      new ApplicationContextRunner()
          .withPropertyValues("jedis-failover.nodes=127.0.0.1:1,127.0.0.1:2")
          .withConfiguration(
              AutoConfigurations.of(
                  JedisFailoverAutoConfiguration.class,
                  UnusedSettingsAutoConfiguration.class,
                  DataRedisAutoConfiguration.class));

  @Test
  void propertiesAndVariablesAreRejectedWithoutTheirPassword() {
    Seeds.simulation(4, 40)
        .run(
            seed -> {
              RandomPassword password = new RandomPassword(seed);
              String address = password.any(password.addresses());
              String typed = password.any(List.of("call-timeout", "preset", "tls", "database"));
              Map.of(
                      "jedis-failover.nodes",
                      address,
                      "jedis-failover.zones[0]",
                      address,
                      "jedis-failover.uri",
                      password.any(password.uris()) + "&nosuch=1",
                      "jedis-failover.pasword",
                      password.text(),
                      "spring.data.redis.url",
                      "redis://:" + password.text() + " @127.0.0.1:1",
                      "jedis-failover." + typed,
                      password.any(password.connectionStrings()))
                  .forEach(
                      (name, value) ->
                          check(password, new MapPropertySource("given", Map.of(name, value))));
              check(password, variable("JEDIS_FAILOVER_NODES", address));
              check(password, variable("JEDIS_FAILOVER_PASWORD", password.text()));
            });
  }

  private static PropertySource<?> variable(String name, String value) {
    return new SystemEnvironmentPropertySource(
        StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, Map.of(name, value));
  }

  private static void check(RandomPassword password, PropertySource<?> source) {
    StandardEnvironment environment = new StandardEnvironment();
    environment.getPropertySources().addFirst(source);
    RUNNER
        .withInitializer(context -> context.getEnvironment().getPropertySources().addFirst(source))
        .run(
            context -> {
              Throwable failure = context.getStartupFailure();
              assertThat(failure).as("%s", source.getSource()).isNotNull();
              password.isNotIn(failure);
              password.isNotIn(analysis(failure, environment));
            });
  }

  /** Like Boot, this takes the first analysis. */
  private static String analysis(Throwable failure, Environment environment) {
    return SpringFactoriesLoader.forDefaultResourceLocation()
        .load(
            FailureAnalyzer.class,
            ArgumentResolver.of(Environment.class, environment),
            (type, name, error) -> {})
        .stream()
        .map(analyzer -> analyzer.analyze(failure))
        .filter(Objects::nonNull)
        .findFirst()
        .map(analysis -> analysis.getDescription() + analysis.getAction())
        .orElse("");
  }
}
