package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.support.SystemEnvironmentPropertySourceEnvironmentPostProcessor;
import org.springframework.boot.test.context.ConfigDataApplicationContextInitializer;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.util.ClassUtils;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.UnifiedJedis;

/** Covers which properties under a wrong prefix cause the warning. Every application starts. */
@Tag("spring")
class MisplacedSettingsIT {
  private static final String MISPLACED = "app.jedis-failover.nodes=secret";

  private static RedisServers servers;
  private static NodeAddress redis;

  @TempDir private Path directory;

  @BeforeAll
  static void start() {
    servers = RedisServers.open();
    redis = servers.start().address();
  }

  @AfterAll
  static void stop() {
    servers.close();
  }

  private static ApplicationContextRunner application(String... properties) {
    Class<?>[] registered =
        ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
            .filter(name -> name.startsWith("io.github.jedisfailover."))
            .map(name -> ClassUtils.resolveClassName(name, null))
            .toArray(Class<?>[]::new);
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(registered))
        .withConfiguration(AutoConfigurations.of(DataRedisAutoConfiguration.class))
        .withPropertyValues(properties);
  }

  private static ApplicationContextRunner withVariable(String name, String... properties) {
    String source = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
    var variables = new SystemEnvironmentPropertySource(source, Map.of(name, "secret"));
    return application(properties)
        .withInitializer(
            context -> context.getEnvironment().getPropertySources().replace(source, variables));
  }

  private ApplicationContextRunner withYaml(String yaml, String... properties) throws IOException {
    Path file = Files.writeString(directory.resolve("application.yml"), yaml);
    return application(properties)
        .withPropertyValues("spring.config.location=" + file.toUri())
        .withInitializer(new ConfigDataApplicationContextInitializer());
  }

  private static List<String> warningsOf(ApplicationContextRunner runner) {
    try (LogLines log = LogLines.from(Level.WARN)) {
      runner.run(context -> assertThat(context).hasNotFailed());
      return log.with("their prefix is wrong");
    }
  }

  private static void warns(ApplicationContextRunner runner, String found) {
    assertThat(warningsOf(runner))
        .singleElement()
        .asString()
        .contains("wrong: " + found + ". ")
        .doesNotContain("secret");
  }

  private static void isSilent(ApplicationContextRunner runner) {
    assertThat(warningsOf(runner)).isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "spring.jedis-failover.nodes, nodes",
    "spring.jedis-failover.enabled, enabled",
    "spring.data.redis.jedis-failover.password, password",
    "spring.data.redis.jedis.failover.uri, uri",
    "spring.data.redis.failover.sentinels, sentinels",
    "jedis.failover.nodes, nodes",
    "jedis.failover.enabled, enabled",
    "spring.jedis-failover.compatibility, compatibility",
    "server.jedisFailover.pool.maxTotal, pool.max-total",
    "management.jedis_failover.cacheable_fallback, cacheable-fallback",
    "spring.jedis-failover.jedis-failover.nodes, nodes",
    "jedis-failover[0].nodes, nodes"
  })
  void aPropertyIsNamedWithItsRightName(String name, String setting) {
    warns(application(name + "=secret"), name + " (use jedis-failover." + setting + ")");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "SPRING_JEDISFAILOVER_NODES, JEDIS_FAILOVER_NODES",
    "SPRING_DATA_REDIS_JEDIS_FAILOVER_NODES_0_, JEDIS_FAILOVER_NODES",
    "SPRING_JEDISFAILOVER_CALLTIMEOUT, JEDIS_FAILOVER_CALL_TIMEOUT"
  })
  void aVariableIsNamedWithTheRightVariable(String name, String right) {
    warns(withVariable(name), name + " (use " + right + ")");
  }

  @Test
  void aYamlBlockCausesOneWarningThatNamesAListOnce() throws IOException {
    warns(
        withYaml("spring:\n  jedis-failover:\n    nodes: [secret, b]\n    quorum: 2"),
        "spring.jedis-failover.nodes[0] (use jedis-failover.nodes),"
            + " spring.jedis-failover.quorum (use jedis-failover.quorum)");
  }

  @Test
  void aYamlBlockWithoutIndentationIsReported() throws IOException {
    warns(withYaml("jedis-failover:\nnodes: secret\nother: 1"), "nodes (use jedis-failover.nodes)");
    isSilent(withYaml("nodes: secret"));
  }

  @Test
  void anActiveProfileIsCheckedBesideACorrectConfiguration() throws IOException {
    String yaml =
        """
        jedis-failover:
          nodes: %s
        ---
        spring:
          config.activate.on-profile: production
          jedis-failover:
            password: secret
        """
            .formatted(redis);
    isSilent(withYaml(yaml));
    warns(
        withYaml(yaml, "spring.profiles.active=production"),
        "spring.jedis-failover.password (use jedis-failover.password)");
  }

  @Test
  void aRepeatedPrefixIsNamedAndRemainsAnUnknownProperty() {
    try (LogLines log = LogLines.from(Level.WARN)) {
      application("jedis-failover.jedis-failover.nodes=a")
          .run(context -> assertThat(context).hasFailed());
      assertThat(log.with("jedis-failover.jedis-failover.nodes (use jedis-failover.nodes)"))
          .hasSize(1);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "logging.level.io.github.jedisfailover",
        "logging.level.io.github.jedisfailover.listen",
        "management.metrics.enable.jedis.failover.nodes",
        "management.metrics.distribution.percentiles.jedis.failover.nodes",
        "management.health.jedis-failover.enabled",
        "features.jedis-failover.enabled",
        "info.jedis-failover.election",
        "orders-jedis-failover.nodes",
        "jedis.failover.version",
        "redis.failover.nodes",
        "MANAGEMENT_METRICS_ENABLE_JEDIS_FAILOVER_NODES",
        "SHOP_JEDIS_FAILOVER_SERVICE_HOST",
        "SHOP_JEDIS_FAILOVER_PORT",
        "SHOP_JEDIS_FAILOVER_SENTINEL_PORT_26379_TCP"
      })
  void otherNamesAreNotReported(String name) {
    isSilent(name.contains("_") ? withVariable(name) : application(name + "=true"));
  }

  @Test
  void anOwnClientPoolOrConnectionDetailsMayUseAnyPrefix() {
    ApplicationContextRunner client =
        application(MISPLACED)
            .withBean(
                RedisFailoverClient.class,
                () -> RedisFailoverClient.builder().nodes(redis).build());
    isSilent(client);
    isSilent(client.withPropertyValues("jedis-failover.nodes=" + redis));
    isSilent(
        application(MISPLACED)
            .withBean(
                JedisFailoverPool.class, () -> JedisFailoverPool.builder().nodes(redis).build()));
    isSilent(
        application(MISPLACED)
            .withBean(JedisFailoverConnectionDetails.class, () -> () -> List.of(redis)));
  }

  @Test
  void aBeanOfAGeneralTypeCountsOnlyIfItUsesThisLibrary() {
    Supplier<UnifiedJedis> ours = () -> RedisFailoverClient.builder().nodes(redis).build();
    isSilent(application(MISPLACED).withBean(UnifiedJedis.class, ours));
    try (UnifiedJedis client = ours.get()) {
      isSilent(
          application(MISPLACED)
              .withBean(RedisConnectionFactory.class, () -> new FailoverConnectionFactory(client)));
    }
    warns(
        application(MISPLACED)
            .withBean(UnifiedJedis.class, () -> RedisClient.create(redis.host(), redis.port())),
        "app.jedis-failover.nodes (use jedis-failover.nodes)");
  }

  @Test
  void aLazyBeanOfAnotherClientCausesTheWarningWhenItIsCreated() {
    try (LogLines log = LogLines.from(Level.WARN)) {
      application(MISPLACED)
          .withBean(
              RedisConnectionFactory.class,
              () -> new LettuceConnectionFactory(redis.host(), redis.port()),
              definition -> definition.setLazyInit(true))
          .run(context -> context.getBean(RedisConnectionFactory.class));

      assertThat(log.with("their prefix is wrong")).hasSize(1);
    }
  }

  @Test
  void aPropertyWhosePlaceholderHasTheSameLettersIsReported() {
    warns(
        application("jedis.failover.uri=${JEDIS_FAILOVER_URI:secret}"),
        "jedis.failover.uri (use jedis-failover.uri)");
  }

  @Test
  void theEnvironmentPrefixOfTheApplicationApplies() {
    SpringApplication prefixed = new SpringApplication();
    prefixed.setEnvironmentPrefix("shop");
    ApplicationContextInitializer<ConfigurableApplicationContext> prefix =
        context ->
            new SystemEnvironmentPropertySourceEnvironmentPostProcessor()
                .postProcessEnvironment(context.getEnvironment(), prefixed);

    isSilent(withVariable("SHOP_JEDIS_FAILOVER_USER").withInitializer(prefix));
    warns(
        withVariable("SHOP_SPRING_JEDIS_FAILOVER_USER").withInitializer(prefix),
        "SHOP_SPRING_JEDIS_FAILOVER_USER (use SHOP_JEDIS_FAILOVER_USER)");
  }

  @Test
  void aYamlAnchorMayHaveAnyPrefix() throws IOException {
    isSilent(
        withYaml(
            """
            defaults:
              jedis-failover: &defaults
                client-name: shop
            jedis-failover:
              <<: *defaults
              nodes: %s
            """
                .formatted(redis)));
  }

  @Test
  void aPlaceholderMayUseAnyPrefix() {
    isSilent(application(MISPLACED, "a=${b:${app.jedis-failover.nodes}}"));
    isSilent(withVariable("APP_JEDIS_FAILOVER_NODES", "a=${app.jedis-failover.nodes:}"));
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        ByField.class,
        ByConstructor.class,
        ByMethod.class,
        Binds.class,
        BindsNested.class
      })
  void aBeanMayReadAnyPrefix(Class<?> reader) {
    isSilent(application(MISPLACED).withUserConfiguration(reader));
    warns(
        application(MISPLACED, "jedis.failover.uri=secret").withUserConfiguration(reader),
        "jedis.failover.uri (use jedis-failover.uri)");
  }

  @Test
  void aBlockUnderTheApplicationsKeyIsReportedIfNoFieldBindsIt() {
    warns(
        application(MISPLACED).withUserConfiguration(BindsOther.class),
        "app.jedis-failover.nodes (use jedis-failover.nodes)");
  }

  @Test
  void anApplicationWithoutTheIntegrationIsNotWarned() {
    isSilent(application(MISPLACED, "jedis-failover.enabled=false"));
    isSilent(
        application(MISPLACED)
            .withClassLoader(new FilteredClassLoader("org.springframework.data.redis")));
  }

  @Test
  void addressesWithoutSpringDataAreReported() {
    try (LogLines log = LogLines.from(Level.WARN)) {
      application("jedis-failover.nodes=" + redis)
          .withClassLoader(new FilteredClassLoader("org.springframework.data.redis"))
          .run(context -> assertThat(context).hasNotFailed());

      assertThat(log.with("Add spring-boot-starter-data-redis")).hasSize(1);
    }
  }

  @Test
  void aFailingPropertySourceDoesNotStopTheStart() {
    var failing =
        new MapPropertySource("failing", Map.of("encrypted", "")) {
          @Override
          public Object getProperty(String name) {
            if ("encrypted".equals(name)) {
              throw new IllegalStateException("cannot decrypt");
            }
            return super.getProperty(name);
          }
        };
    application(MISPLACED)
        .withInitializer(context -> context.getEnvironment().getPropertySources().addLast(failing))
        .run(context -> assertThat(context).hasNotFailed());
  }

  static class ByField {
    @Value("${app.jedis-failover.nodes}")
    String nodes;
  }

  record ByConstructor(@Value("${app.jedis-failover.nodes}") String nodes) {}

  static class ByMethod {
    @Bean
    String nodes(@Value("#{'${app.jedis-failover.nodes}'.trim()}") String nodes) {
      return nodes;
    }
  }

  @EnableConfigurationProperties(Binds.Own.class)
  static class Binds {
    @ConfigurationProperties("app.jedis-failover")
    record Own(String nodes) {}
  }

  @EnableConfigurationProperties(BindsNested.Own.class)
  static class BindsNested {
    @ConfigurationProperties(prefix = "app")
    record Own(Map<String, String> jedisFailover) {}
  }

  @EnableConfigurationProperties(BindsOther.Own.class)
  static class BindsOther {
    @ConfigurationProperties("app")
    record Own(String title) {}
  }
}
