package io.github.jedisfailover.integration.spring;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.FailoverBuilder;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.DefaultServer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.Jedis;

/**
 * The monitor's credentials can be set by name for each client type. Only the user {@code monitor}
 * has the permissions to lead.
 */
class ElectionSettingsIT {
  private static final ApplicationContextRunner SPRING =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  JedisFailoverAutoConfiguration.class,
                  JedisFailoverHealthAutoConfiguration.class,
                  JedisFailoverMetricsAutoConfiguration.class,
                  DataRedisAutoConfiguration.class))
          .withBean(SimpleMeterRegistry.class)
          .withPropertyValues("jedis-failover.start-timeout=60s");

  private static RedisServers servers;
  private static RedisGroup group;
  private static String nodes;

  @BeforeAll
  static void start() {
    servers = RedisServers.open();
    group = servers.group(2);
    nodes = group.nodes().stream().map(RedisNode::toString).collect(Collectors.joining(","));
    String rules = DefaultServer.isRedis6() ? "&* +@all" : ElectionChannels.ACL_RULES;
    for (RedisNode node : group.nodes()) {
      node.command(
          "ACL", "SETUSER app on >a ~* +@all -@dangerous +info +role +acl|whoami".split(" "));
      node.command("ACL", "SETUSER cautious on >c ~* +@all -@dangerous".split(" "));
      node.command("ACL", ("SETUSER monitor on >m " + rules).split(" "));
    }
  }

  @AfterAll
  static void stop() {
    servers.close();
  }

  private static <B extends FailoverBuilder<B>> B configure(B builder, String way) {
    if ("uri".equals(way)) {
      return builder.uri(
          "redis+failover://app:a@"
              + nodes
              + "?monitorUser=monitor&monitorPassword=m&startTimeout=60s");
    }
    Properties properties = new Properties();
    properties.setProperty("redis.nodes", nodes);
    properties.setProperty("redis.user", "app");
    properties.setProperty("redis.password", "a");
    properties.setProperty("redis.monitor-user", "monitor");
    properties.setProperty("redis.monitor-password", "m");
    properties.setProperty("redis.start-timeout", "60s");
    return builder.settings(properties, "redis.");
  }

  private static void awaitLead(Supplier<String> dump) {
    eventually().untilAsserted(() -> assertThat(dump.get()).contains("this client leads"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"uri", "properties"})
  void eachClientTypeLeads(String way) {
    try (RedisFailoverClient client = configure(RedisFailoverClient.builder(), way).build()) {
      assertThat(client.incr(way)).isEqualTo(1);
      awaitLead(client::dump);
    }
    try (RedisFailover failover = configure(RedisFailover.builder(), way).build()) {
      assertThat(failover.redisClient().incr(way)).isEqualTo(2);
      awaitLead(failover::dump);
    }
    try (JedisFailoverPool pool = configure(JedisFailoverPool.builder(), way).build();
        Jedis jedis = pool.getResource()) {
      assertThat(jedis.incr(way)).isEqualTo(3);
      assertThat(jedis.aclWhoAmI()).isEqualTo("app");
      awaitLead(pool::dump);
    }
  }

  private static ApplicationContextRunner springAsApp() {
    return SPRING.withPropertyValues(
        "jedis-failover.nodes=" + nodes, "jedis-failover.user=app", "jedis-failover.password=a");
  }

  @Test
  void springLeadsAndReportsIt() {
    springAsApp()
        .withPropertyValues(
            "jedis-failover.monitor-user=monitor", "jedis-failover.monitor-password=m")
        .run(
            context -> {
              assertThat(context.getBean(StringRedisTemplate.class).opsForValue().increment("n"))
                  .isEqualTo(1);
              MeterRegistry meters = context.getBean(MeterRegistry.class);
              JedisFailoverHealthIndicator health =
                  context.getBean(JedisFailoverHealthIndicator.class);
              eventually()
                  .untilAsserted(
                      () -> {
                        assertThat(meters.get("jedis.failover.election.leader").gauge().value())
                            .isEqualTo(1);
                        assertThat(health.health().getStatus()).isEqualTo(Status.UP);
                      });
            });
  }

  @Test
  void springNamesTheMissingPermissions() {
    springAsApp()
        .run(
            context ->
                assertThat(
                        new NoMasterFailureAnalyzer()
                            .analyze(context.getStartupFailure())
                            .getDescription())
                    .contains(
                        "NOPERM", ElectionChannels.ACL_COMMANDS, ElectionChannels.ACL_CHANNELS));
  }

  @Test
  void springNamesTheNodeAndTheRuleIfTheApplicationsUserLacksInfo() {
    springAsApp()
        .withPropertyValues("jedis-failover.user=cautious", "jedis-failover.password=c")
        .withPropertyValues(
            "jedis-failover.monitor-user=monitor", "jedis-failover.monitor-password=m")
        .run(
            context -> {
              FailureAnalysis analysis =
                  new NoMasterFailureAnalyzer().analyze(context.getStartupFailure());
              assertThat(analysis.getDescription())
                  .startsWith("Redis rejects the application's user")
                  .contains(group.master() + " denies INFO", "ACL SETUSER cautious +info");
              assertThat(analysis.getAction())
                  .contains("jedis-failover.durability")
                  .doesNotContain("start-timeout");
            });
  }

  @Test
  void connectionDetailsWithOnlyAddressesKeepTheMode() {
    SPRING
        .withPropertyValues("jedis-failover.election=nodes")
        .withBean(JedisFailoverConnectionDetails.class, () -> () -> List.of(group.addresses()))
        .run(context -> awaitLead(context.getBean(RedisFailoverClient.class)::dump));
  }
}
