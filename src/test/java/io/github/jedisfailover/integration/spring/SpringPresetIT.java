package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.config.Preset;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.data.redis.core.StringRedisTemplate;

/** The preset {@code standard} beside connection details, customizers and Boot's pool. */
@NullMarked
class SpringPresetIT {
  private static final RedisServers SERVERS = RedisServers.open();
  private static final RedisGroup GROUP = SERVERS.group(2);
  private static final RedisGroup SINGLE = SERVERS.group(0);
  private static final JedisFailoverBuilderCustomizer CUSTOMIZER =
      builder -> builder.preset(Preset.STANDARD);
  private static final ApplicationContextRunner SPRING =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  JedisFailoverAutoConfiguration.class, DataRedisAutoConfiguration.class))
          .withPropertyValues("jedis-failover.start-timeout=60s");
  private static final ApplicationContextRunner DETAILS =
      SPRING.withBean(JedisFailoverConnectionDetails.class, () -> () -> List.of(GROUP.addresses()));

  @AfterAll
  static void stop() {
    SERVERS.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"preset=recommended", "uri=redis+failover://unused?preset=Standard"})
  void connectionDetailsWithOnlyAddressesUseNodeElection(String property) {
    GROUP.nodes().forEach(node -> node.command("ACL", "SETUSER monitor on >m &* +@all".split(" ")));
    DETAILS
        .withPropertyValues(
            "jedis-failover." + property,
            "jedis-failover.monitor-user=monitor",
            "jedis-failover.monitor-password=m")
        .run(
            context -> {
              awaitLead(context);
              assertThat((String) GROUP.master().command("CLIENT", "LIST"))
                  .contains("user=monitor");
            });
  }

  @Test
  void aCustomizersPresetAlsoSelectsNodeElectionForConnectionDetails() {
    DETAILS
        .withBean(JedisFailoverBuilderCustomizer.class, () -> CUSTOMIZER)
        .run(SpringPresetIT::awaitLead);
  }

  @ParameterizedTest
  @ValueSource(strings = {"static-nodes=true", "sentinels=unused", "monitors=unused"})
  void connectionDetailsReplaceAnotherModeByStaticNodes(String mode) {
    DETAILS
        .withPropertyValues("jedis-failover.preset=standard", "jedis-failover." + mode)
        .run(SpringPresetIT::assertStaticNodes);
  }

  @Test
  void connectionDetailsWithoutAnyModeUseStaticNodes() {
    DETAILS.run(SpringPresetIT::assertStaticNodes);
  }

  @Test
  void theModeOfTheConnectionDetailsWins() {
    JedisFailoverConnectionDetails unmonitored =
        new JedisFailoverConnectionDetails() {
          @Override
          public List<NodeAddress> nodes() {
            return List.of(GROUP.addresses());
          }

          @Override
          public Optional<ElectionMode> election() {
            return Optional.of(ElectionMode.VOTERS);
          }
        };
    SPRING
        .withBean(JedisFailoverConnectionDetails.class, () -> unmonitored)
        .withPropertyValues("jedis-failover.preset=standard")
        .run(SpringPresetIT::assertStaticNodes);
  }

  @ParameterizedTest
  @CsvSource({
    "spring.data.redis.jedis.pool.max-wait=1s, 32, 32",
    "spring.data.redis.jedis.pool.max-active=8, 8, 8",
    "spring.data.redis.jedis.pool.max-active=100, 100, 100",
    "spring.data.redis.jedis.pool.max-active=-1, -1, -1",
    "spring.data.redis.jedis.pool.max-idle=8, 32, 8",
    "jedis-failover.pool.max-total=12, 12, 12"
  })
  void aPoolSizeOfTheApplicationWins(String property, int maxTotal, int maxIdle) {
    ApplicationContextRunner single =
        SPRING.withPropertyValues("jedis-failover.nodes=" + SINGLE.master(), property);
    for (ApplicationContextRunner application :
        List.of(
            single.withPropertyValues("jedis-failover.preset=standard"),
            single.withBean(JedisFailoverBuilderCustomizer.class, () -> CUSTOMIZER))) {
      application.run(
          context ->
              assertThat(dump(context).lines().map(String::strip))
                  .contains("pool.maxTotal " + maxTotal, "pool.maxIdle " + maxIdle));
    }
  }

  private static void awaitLead(ApplicationContext context) {
    assertThat(dump(context)).contains("election NODES", "unreachableAfter PT3S");
    await().untilAsserted(() -> assertThat(dump(context)).contains("this client leads"));
  }

  private static void assertStaticNodes(ApplicationContext context) {
    assertThat(context.getBean(StringRedisTemplate.class).opsForValue().increment("calls"))
        .isPositive();
    assertThat(dump(context)).doesNotContain("election NODES");
  }

  private static String dump(ApplicationContext context) {
    return context.getBean(RedisFailoverClient.class).dump();
  }
}
