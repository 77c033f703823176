package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.util.ClassUtils;

/** Covers which properties, variables and beans activate the client, and which stop the start. */
class SpringActivationIT {
  private static RedisServers servers;
  private static NodeAddress redis;

  @BeforeAll
  static void start() {
    servers = RedisServers.open();
    redis = servers.start().address();
  }

  @AfterAll
  static void stop() {
    servers.close();
  }

  /** Loads the auto-configurations that the jar registers, with these environment variables. */
  private static ApplicationContextRunner application(String... variables) {
    Class<?>[] registered =
        ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
            .filter(name -> name.startsWith("io.github.jedisfailover."))
            .map(name -> ClassUtils.resolveClassName(name, null))
            .toArray(Class<?>[]::new);
    return with(
        new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(registered))
            .withConfiguration(AutoConfigurations.of(DataRedisAutoConfiguration.class)),
        new SystemEnvironmentPropertySource(
            StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, map(variables)));
  }

  private static ApplicationContextRunner with(
      ApplicationContextRunner runner, PropertySource<?> source) {
    return runner.withInitializer(
        context -> context.getEnvironment().getPropertySources().replace(source.getName(), source));
  }

  private static Map<String, Object> map(String... pairs) {
    Map<String, Object> map = new HashMap<>();
    for (String pair : pairs) {
      map.put(pair.split("=", 2)[0], pair.split("=", 2)[1]);
    }
    return map;
  }

  private static ApplicationContextRunner configured(ApplicationContextRunner runner) {
    return runner.withPropertyValues("jedis-failover.nodes=" + redis);
  }

  private static String uri() {
    return "redis+failover://" + redis + "?readFrom=any&callTimeout=3s";
  }

  private static void connects(ApplicationContextRunner runner) {
    runner.run(
        context -> {
          assertThat(context).hasSingleBean(FailoverConnectionFactory.class);
          assertThat(context.getBean(StringRedisTemplate.class).opsForValue().increment("n"))
              .isPositive();
        });
  }

  private static void staysInactive(ApplicationContextRunner runner) {
    runner.run(
        context -> assertThat(context).hasNotFailed().doesNotHaveBean(RedisFailoverClient.class));
  }

  private static void fails(ApplicationContextRunner runner, String message) {
    runner.run(context -> assertThat(context).getFailure().hasStackTraceContaining(message));
  }

  @Test
  void aUriAloneIsEnough() {
    connects(application().withPropertyValues("jedis-failover.uri=" + uri()));
    connects(application("JEDIS_FAILOVER_URI=" + uri()));
  }

  @Test
  void aPropertyOverridesTheUri() {
    configured(application())
        .withPropertyValues("jedis-failover.uri=" + uri(), "jedis-failover.call-timeout=1.5s")
        .run(
            context -> {
              RedisFailoverClient client = context.getBean(RedisFailoverClient.class);
              assertThat(client.settings().callTimeout()).hasMillis(1500);
              assertThat(client.settings().readFrom()).isEqualTo(ReadFrom.ANY);
            });
  }

  @Test
  void theCommandLinesUriDoesNotChangeAConfiguredApplication() {
    connects(configured(application("JEDIS_FAILOVER_URI=redis://operator:wrong@" + redis)));
  }

  @Test
  void variablesAloneAreEnough() {
    connects(
        application(
            "JEDIS_FAILOVER_NODES_0=" + redis,
            "JEDISFAILOVER_STARTTIMEOUT=60s",
            "JEDIS_FAILOVER_POOL_MAX_TOTAL=4",
            "JEDIS_FAILOVER_ENABLED=true"));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "JEDIS_FAILOVER_NODE, JEDIS_FAILOVER_NODES",
    "JEDISFAILOVER_VOTERS, JEDIS_FAILOVER_MONITORS",
    "JEDIS_FAILOVER_DOWNAFTER, JEDIS_FAILOVER_DOWN_AFTER",
    "JEDIS_FAILOVER_POOL_MAX_TOTL, JEDIS_FAILOVER_POOL_MAX_TOTAL"
  })
  void anUnknownVariableStopsTheStart(String name, String meant) {
    String message = "unknown environment variable " + name + ", did you mean " + meant + "?";
    fails(application(name + "=1"), message);
    fails(configured(application(name + "=1")), message);
    staysInactive(application(name + "=1", "JEDIS_FAILOVER_ENABLED=false"));
  }

  private static ApplicationContextRunner withSystemProperties(String... properties) {
    return with(
        application(),
        new MapPropertySource(
            StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME, map(properties)));
  }

  @Test
  void systemPropertiesAreCheckedToo() {
    fails(
        withSystemProperties("jedis-failover.node=a"),
        "unknown system property jedis-failover.node, did you mean jedis-failover.nodes?");
    staysInactive(withSystemProperties("jedis-failover.redis.image=r", "jedis-failover.version=1"));
    connects(withSystemProperties("jedis-failover.nodes[0]=" + redis));
  }

  @Test
  void aKnownVariableWithoutAnAddressStopsTheStart() {
    fails(application("JEDIS_FAILOVER_DOWN_AFTER=2s"), "No Redis address is configured");
  }

  @Test
  void variablesOfKubernetesAndTheTestKitAreIgnored() {
    ApplicationContextRunner runner =
        application(
            "JEDIS_FAILOVER_REDIS_IMAGE=redis:7.2",
            "JEDIS_FAILOVER_SERVICE_HOST=h",
            "JEDIS_FAILOVER_SERVICE_PORT=26379",
            "JEDIS_FAILOVER_SERVICE_PORT_MONITOR=26379",
            "JEDIS_FAILOVER_PORT=tcp://h:26379",
            "JEDIS_FAILOVER_PORT_26379_TCP=tcp://h:26379",
            "JEDIS_FAILOVER_PORT_26379_TCP_PORT=26379",
            "JEDIS_FAILOVER_MONITORS_SERVICE_HOST=h",
            "JEDIS_FAILOVER_MONITORS_PORT=tcp://h:26379",
            "JEDIS_FAILOVER_MONITORS_PORT_26379_TCP_ADDR=h");
    staysInactive(runner);
    connects(configured(runner));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PASSWORD",
        "SENTINEL_PASSWORD",
        "TRUST_STORE_PASSWORD",
        "KEY_STORE_PASSWORD",
        "WITHOUT"
      })
  void variablesOfTheCommandLineDoNotStopTheStart(String name) {
    staysInactive(application("JEDIS_FAILOVER_" + name + "=all"));
  }

  @Test
  void aPlaceholderMayNameAnyVariable() {
    connects(
        application("JEDIS_FAILOVER_HOSTS=" + redis)
            .withPropertyValues("jedis-failover.nodes=${JEDIS_FAILOVER_HOSTS}"));
  }

  @Test
  void connectionDetailsNeedNoAddressAndOverrideTheUri() {
    ApplicationContextRunner runner =
        application()
            .withPropertyValues("jedis-failover.call-timeout=3s")
            .withBean(JedisFailoverConnectionDetails.class, () -> () -> List.of(redis));
    connects(runner);
    connects(runner.withPropertyValues("jedis-failover.uri=redis-sentinel://:wrong@" + redis));
  }

  @Test
  void anOwnClientNeedsNoAddress() {
    ApplicationContextRunner runner =
        application()
            .withPropertyValues("jedis-failover.call-timeout=3s")
            .withBean(RedisFailover.class, () -> RedisFailover.builder().nodes(redis).build());
    runner.run(context -> assertThat(context).hasSingleBean(RedisFailover.class));
    fails(runner.withPropertyValues("jedis-failover.node=a"), "jedis-failover.node");
  }

  @Test
  void anOwnClientMayReadTheVariablesItself() {
    application("JEDIS_FAILOVER_URI=" + uri(), "JEDIS_FAILOVER_HOSTS=" + redis)
        .withBean(
            RedisFailoverClient.class, () -> RedisFailoverClient.builder().nodes(redis).build())
        .run(
            context ->
                assertThat(context)
                    .hasSingleBean(RedisFailoverClient.class)
                    .doesNotHaveBean(FailoverConnectionFactory.class));
  }

  @Test
  void theCommandLinesUriDoesNotChangeConnectionDetails() {
    connects(
        application("JEDIS_FAILOVER_URI=redis+failover://" + redis + "/16")
            .withBean(JedisFailoverConnectionDetails.class, () -> () -> List.of(redis)));
  }

  @Test
  void aKnownVariableMayServeOnlyAPlaceholder() {
    staysInactive(
        application("JEDIS_FAILOVER_DATABASE=1")
            .withPropertyValues("spring.data.redis.database=${JEDIS_FAILOVER_DATABASE}"));
  }

  @Test
  void anExcludedAutoConfigurationIsNotMissed() {
    staysInactive(
        application("JEDIS_FAILOVER_CALL_TIMEOUT=3s")
            .withInitializer(
                context ->
                    ConditionEvaluationReport.get(context.getBeanFactory())
                        .recordExclusions(
                            List.of(JedisFailoverAutoConfiguration.class.getName()))));
  }
}
