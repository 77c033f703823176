package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Mono;

/**
 * Queries Boot's {@code redis} indicator during an outage. It names Boot's classes as text, so that
 * it runs on Boot 3 and 4.
 */
class RedisHealthIT {
  private static final String BOOT = "org.springframework.boot.";
  private static final String BEAN = "redisHealthContributor";

  private final RedisServers servers = RedisServers.open();
  private final RedisNode node = servers.start();

  @AfterEach
  void stop() {
    servers.close();
  }

  private static Class<?>[] present(String... names) {
    return Stream.of(names)
        .flatMap(name -> Reflective.type(BOOT + name).stream())
        .toArray(Class<?>[]::new);
  }

  private ApplicationContextRunner application(String... properties) {
    String never = Waits.NEVER_EXPIRES.toSeconds() + "s";
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                JedisFailoverAutoConfiguration.class,
                ReactiveAutoConfiguration.class,
                JedisFailoverBoot3HealthAutoConfiguration.class))
        .withConfiguration(
            AutoConfigurations.of(
                present("health.contributor.Health").length == 0
                    ? new Class<?>[0]
                    : new Class<?>[] {JedisFailoverHealthAutoConfiguration.class}))
        .withConfiguration(
            AutoConfigurations.of(
                present(
                    "autoconfigure.data.redis.RedisAutoConfiguration",
                    "autoconfigure.data.redis.RedisReactiveAutoConfiguration",
                    "actuate.autoconfigure.data.redis.RedisHealthContributorAutoConfiguration",
                    "actuate.autoconfigure.data.redis.RedisReactiveHealthContributorAutoConfiguration",
                    "data.redis.autoconfigure.DataRedisAutoConfiguration",
                    "data.redis.autoconfigure.DataRedisReactiveAutoConfiguration",
                    "data.redis.autoconfigure.health.DataRedisHealthContributorAutoConfiguration",
                    "data.redis.autoconfigure.health.DataRedisReactiveHealthContributorAutoConfiguration")))
        .withPropertyValues(
            "jedis-failover.nodes=" + node.address(),
            "jedis-failover.call-timeout=" + never,
            "spring.data.redis.timeout=" + never)
        .withPropertyValues(properties);
  }

  private static Object call(Object target, String name, Object... arguments) {
    Method method =
        Stream.of(target.getClass().getMethods())
            .filter(m -> m.getName().equals(name) && m.getParameterCount() == arguments.length)
            .findFirst()
            .orElseThrow();
    ReflectionUtils.makeAccessible(method);
    return ReflectionUtils.invokeMethod(method, target, arguments);
  }

  /** Calls the method that the endpoint calls, and returns the status with the details. */
  private static String health(Object indicator) {
    String method = present("health.contributor.Health").length == 0 ? "getHealth" : "health";
    return assertTimeoutPreemptively(
        Waits.DEFAULT,
        () -> {
          Object result = call(indicator, method, true);
          return String.valueOf(result instanceof Mono<?> mono ? mono.block() : result);
        });
  }

  private static String redis(ApplicationContext context) {
    return health(context.getBean(BEAN));
  }

  private static long checkThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("ha-redis-health-"))
        .count();
  }

  @ParameterizedTest(name = "reactive: {0}")
  @ValueSource(booleans = {false, true})
  void aFrozenMasterLeavesTheLastResult(boolean reactive) {
    application("jedis-failover.reactive=" + reactive)
        .run(
            context -> {
              await().until(() -> redis(context).startsWith("UP {version="));
              String last = redis(context);
              node.freeze();

              assertThat(redis(context)).isEqualTo(last);
              assertThat(redis(context)).isEqualTo(last);
              assertThat(checkThreads()).isEqualTo(reactive ? 0 : 1);
              assertThat(health(context.getBean("jedisFailoverHealthContributor"))).isNotEmpty();
            });

    await().until(() -> checkThreads() == 0);
  }

  @ParameterizedTest(name = "reactive: {0}")
  @ValueSource(booleans = {false, true})
  void aFailedCheckIsReportedUntilAnotherSucceeds(boolean reactive) {
    application(
            "jedis-failover.reactive=" + reactive,
            "jedis-failover.call-timeout=1s",
            "spring.data.redis.timeout=1s")
        .run(
            context -> {
              node.freeze();

              assertThat(redis(context)).as("no check has ended").startsWith("UNKNOWN");
              await().until(() -> redis(context).startsWith("DOWN {error="));
              assertThat(redis(context)).startsWith("DOWN");
              node.thaw();
              await().until(() -> redis(context).startsWith("UP"));
            });
  }

  @Test
  void anApplicationThatHasNeverReachedRedisIsNotReady() {
    node.freeze();
    application("jedis-failover.start-timeout=0")
        .run(context -> assertThat(redis(context)).startsWith("DOWN"));
  }

  @Test
  void onlyTheLibrarysMembersOfACompositeAreLimited() {
    application("management.health.jedis-failover.enabled=false")
        .withUserConfiguration(TwoFactories.class)
        .run(
            context -> {
              Object composite = context.getBean(BEAN);
              Object ours = call(composite, "getContributor", "ours");
              await().until(() -> health(ours).startsWith("UP"));
              node.freeze();

              assertThat(health(ours)).startsWith("UP");
              assertThat(call(composite, "getContributor", "other").getClass().getName())
                  .startsWith(BOOT);
              assertThat(context).doesNotHaveBean("jedisFailoverHealthContributor");
            });
  }

  @Test
  void otherIndicatorsStayAsTheyAre() {
    application("management.health.redis.enabled=false")
        .run(context -> assertThat(context).doesNotHaveBean(BEAN));
    Object own = Map.of();
    application()
        .withBean(BEAN, Object.class, () -> own)
        .run(context -> assertThat(context.getBean(BEAN)).isSameAs(own));
    application()
        .withBean(RedisConnectionFactory.class, JedisConnectionFactory::new)
        .run(context -> assertThat(context.getBean(BEAN).getClass().getName()).startsWith(BOOT));
  }

  static class TwoFactories {
    @Bean
    @Primary
    RedisConnectionFactory ours(RedisFailoverClient client) {
      return new FailoverConnectionFactory(client);
    }

    @Bean
    RedisConnectionFactory other() {
      return new JedisConnectionFactory();
    }
  }
}
