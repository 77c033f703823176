package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailover;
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
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.data.redis.core.StringRedisTemplate;

/** The failover mode of an application whose addresses come from connection details. */
@NullMarked
class ConnectionDetailsModeIT {
  private static final RedisServers SERVERS = RedisServers.open();
  private static final RedisGroup GROUP = SERVERS.group(2);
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
  @ValueSource(
      strings = {
        "nodes=unused",
        "uri=redis+failover://unused",
        "election=nodes",
        "preset=recommended",
        "preset=Standard"
      })
  void thePropertiesMayAskForNodeElection(String property) {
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
  void aCustomizerMaySelectNodeElection() {
    customized(builder -> builder.election(ElectionMode.NODES))
        .run(ConnectionDetailsModeIT::awaitLead);
    customized(builder -> builder.preset(Preset.STANDARD)).run(ConnectionDetailsModeIT::awaitLead);
  }

  @ParameterizedTest
  @ValueSource(strings = {"enabled=true", "nodes=unused", "preset=recommended"})
  void aCustomizersModeReplacesADefaultMode(String property) {
    customized(RedisFailover.Builder::staticNodes)
        .withPropertyValues("jedis-failover." + property)
        .run(ConnectionDetailsModeIT::assertStaticNodes);
  }

  private static ApplicationContextRunner customized(JedisFailoverBuilderCustomizer customizer) {
    return DETAILS.withBean(JedisFailoverBuilderCustomizer.class, () -> customizer);
  }

  @ParameterizedTest
  @ValueSource(strings = {"static-nodes=true", "sentinels=unused", "monitors=unused"})
  void connectionDetailsReplaceAnotherModeByStaticNodes(String mode) {
    DETAILS
        .withPropertyValues("jedis-failover.nodes=unused", "jedis-failover." + mode)
        .run(ConnectionDetailsModeIT::assertStaticNodes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"enabled=true", "preset=read-heavy", "hung-after=off"})
  void connectionDetailsWithoutAnyModeUseStaticNodes(String property) {
    DETAILS
        .withPropertyValues("jedis-failover." + property)
        .run(ConnectionDetailsModeIT::assertStaticNodes);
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
        .withPropertyValues("jedis-failover.nodes=unused")
        .run(ConnectionDetailsModeIT::assertStaticNodes);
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
