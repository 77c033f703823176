package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.FailoverSettings;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanDefinitionHolder;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import redis.clients.jedis.DefaultJedisClientConfig;

/** The settings that {@code jedis-failover.compatibility} supplies, and its warnings. */
class CompatibilitySettingIT {
  private static final String LETTUCE = "jedis-failover.compatibility=lettuce";
  private static final String TIMEOUT = "spring.data.redis.timeout";
  private static RedisServers servers;
  private static RedisNode node;

  @BeforeAll
  static void start() {
    servers = RedisServers.open();
    node = servers.start();
  }

  @AfterAll
  static void stop() {
    servers.close();
  }

  private static ApplicationContextRunner application(String... properties) {
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(JedisFailoverAutoConfiguration.class))
        .withPropertyValues("jedis-failover.nodes=" + node.address())
        .withPropertyValues(properties);
  }

  private static String state(ApplicationContext context) {
    FailoverSettings settings = context.getBean(RedisFailoverClient.class).settings();
    return "%s %d %d %s"
        .formatted(
            context.getBean(FailoverConnectionFactory.class).getCompatibility(),
            settings.callTimeout().toMillis(),
            settings.socketTimeout().toMillis(),
            settings.readFrom().order());
  }

  @ParameterizedTest(name = "{0}, timeout {1}, {2}")
  @CsvSource({
    "'', '', enabled=true, JEDIS 15000 2000 REPLICA_PREFERRED, ''",
    "'', 250ms, enabled=true, JEDIS 15000 250 REPLICA_PREFERRED, for up to 15000 ms",
    "jedis, 250ms, preset=conservative, JEDIS 60000 250 MASTER, ''",
    "jedis, 250ms, call-timeout=15s, JEDIS 15000 250 REPLICA_PREFERRED, ''",
    "lettuce, '', enabled=true, LETTUCE 60000 60000 MASTER, ''",
    "LETTUCE, 250, enabled=true, LETTUCE 250 250 MASTER, too short to outlast a failover",
    "lettuce, 10s, enabled=true, LETTUCE 10000 10000 MASTER, call-timeout to 15s or more",
    "lettuce, 15s, enabled=true, LETTUCE 15000 15000 MASTER, ''",
    "lettuce, 0, enabled=true, LETTUCE 3600000 3600000 MASTER, ''",
    "lettuce, 30d, enabled=true, LETTUCE 3600000 3600000 MASTER, ''",
    "lettuce, 250ms, call-timeout=5s, LETTUCE 5000 250 MASTER, ''",
    "lettuce, '', call-timeout=1s, LETTUCE 1000 1000 MASTER, ''",
    "lettuce, '', socket-timeout=2s, LETTUCE 60000 2000 MASTER, ''",
    "lettuce, '', read-from=replica-preferred, LETTUCE 60000 60000 REPLICA_PREFERRED, ''",
    "lettuce, '', uri=redis://localhost?callTimeout=3s, LETTUCE 3000 3000 MASTER, ''",
    "lettuce, '', preset=fast-failover, LETTUCE 5000 1000 MASTER, ''",
    "lettuce, '', preset=read-heavy, LETTUCE 60000 60000 REPLICA_PREFERRED, ''"
  })
  void thePropertySuppliesOnlyDefaults(
      String value, String timeout, String setting, String expected, String warning) {
    try (LogLines log = LogLines.from(Level.WARN)) {
      application(
              "jedis-failover.compatibility=" + value,
              TIMEOUT + "=" + timeout,
              "jedis-failover." + setting)
          .run(context -> assertThat(state(context)).isEqualTo(expected));

      assertThat(log.with(TIMEOUT))
          .hasSize(warning.isEmpty() ? 0 : 1)
          .allMatch(line -> line.contains(warning));
    }
  }

  @Test
  void aCustomizerTakesPrecedenceAndEndsTheWarning() {
    JedisFailoverBuilderCustomizer own =
        builder -> builder.callTimeout(Duration.ofSeconds(7)).readFrom(ReadFrom.MASTER_PREFERRED);
    ApplicationContextRunner customized =
        application(TIMEOUT + "=1s").withBean(JedisFailoverBuilderCustomizer.class, () -> own);
    try (LogLines log = LogLines.from(Level.WARN)) {
      customized.run(context -> assertThat(state(context)).startsWith("JEDIS 7000 1000 "));
      customized
          .withPropertyValues(LETTUCE)
          .run(
              context ->
                  assertThat(state(context)).isEqualTo("LETTUCE 7000 1000 MASTER_PREFERRED"));

      assertThat(log.with(TIMEOUT)).isEmpty();
    }
  }

  @Test
  void aClientConfigWithoutATimeoutKeepsTheDefault() {
    JedisFailoverBuilderCustomizer own =
        builder -> builder.clientConfig(DefaultJedisClientConfig.builder().database(1).build());
    application(LETTUCE)
        .withBean(JedisFailoverBuilderCustomizer.class, () -> own)
        .run(context -> assertThat(state(context)).isEqualTo("LETTUCE 60000 60000 MASTER"));
  }

  @Test
  void anEnvironmentVariableSetsIt() {
    var variables =
        new SystemEnvironmentPropertySource(
            "test-systemEnvironment", Map.of("JEDIS_FAILOVER_COMPATIBILITY", "lettuce"));
    application()
        .withInitializer(
            context -> context.getEnvironment().getPropertySources().addFirst(variables))
        .run(context -> assertThat(state(context)).startsWith("LETTUCE 60000"));
  }

  @Test
  void aWrongValueFailsTheStart() {
    application("jedis-failover.compatibility=redisson")
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .hasRootCauseMessage(
                        "jedis-failover.compatibility must be jedis or lettuce, was 'redisson'"));
  }

  @Test
  void aRefreshChangesTheClientAndTheFactoryAndRepeatsNoWarning() {
    ReplacingScope scope = new ReplacingScope();
    try (LogLines log = LogLines.from(Level.WARN)) {
      application(TIMEOUT + "=3s")
          .withInitializer(
              context -> context.getBeanFactory().registerScope(ReplacingScope.NAME, scope))
          .withUserConfiguration(ScopedFailover.class)
          .run(
              context -> {
                RedisFailoverClient client = context.getBean(RedisFailoverClient.class);
                client.ping();
                TestPropertyValues.of(LETTUCE).applyTo(context.getEnvironment());
                for (int i = 0; i < 2; i++) {
                  scope.replace();
                  assertThat(client.settings().callTimeout()).hasSeconds(3);
                }
                assertThat(context.getBean(FailoverConnectionFactory.class).getCompatibility())
                    .isEqualTo(Compatibility.LETTUCE);
                scope.replace();
              });

      assertThat(log.with("too short")).hasSize(1);
    }
  }

  static class ScopedFailover {
    @Bean
    static BeanFactoryPostProcessor scoping() {
      return beans -> {
        // With an older Jedis, the client is the only bean.
        String name = beans.containsBean("redisFailover") ? "redisFailover" : "redisFailoverClient";
        BeanDefinition definition = beans.getBeanDefinition(name);
        definition.setScope(ReplacingScope.NAME);
        var registry = (BeanDefinitionRegistry) beans;
        var holder = new BeanDefinitionHolder(definition, name);
        registry.removeBeanDefinition(name);
        registry.registerBeanDefinition(
            name, ScopedProxyUtils.createScopedProxy(holder, registry, true).getBeanDefinition());
      };
    }
  }
}
