package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.util.StringUtils;

/** The properties that remain from Lettuce, with {@code compatibility: lettuce}. */
class LettucePropertiesIT {
  private static final String JEDIS_POOL = "spring.data.redis.jedis.pool.";

  private static ApplicationContextRunner application(NodeAddress... nodes) {
    Class<?> boot =
        Reflective.type(
                "org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration")
            .or(
                () ->
                    Reflective.type(
                        "org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration"))
            .orElseThrow();
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(JedisFailoverAutoConfiguration.class, boot))
        .withPropertyValues(
            "jedis-failover.nodes=" + StringUtils.arrayToCommaDelimitedString(nodes),
            "jedis-failover.compatibility=lettuce");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "spring.data.redis.password=unneeded",
        "jedis-failover.password=unneeded",
        "jedis-failover.monitor-password=unneeded"
      })
  void serversWithoutAPasswordAcceptOneAndFailOver(String password) {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      application(group.addresses())
          .withPropertyValues(password)
          .run(
              context -> {
                RedisFailoverClient client = context.getBean(RedisFailoverClient.class);
                await().until(() -> client.health().status() == HealthStatus.UP);
                RedisNode first = group.master();
                first.kill();
                group.awaitMasterOtherThan(first);
                assertThat(client.incr("visits")).isOne();
              });
    }
  }

  @Test
  void aPasswordIsStillChecked() {
    try (RedisServers servers = RedisServers.open(Access.password("right"))) {
      ApplicationContextRunner application =
          application(servers.start().address())
              .withPropertyValues("jedis-failover.start-timeout=2s");

      application
          .withPropertyValues("spring.data.redis.password=wrong")
          .run(context -> assertThat(context).getFailure().hasStackTraceContaining("WRONGPASS"));
      application
          .withPropertyValues("spring.data.redis.password=right", "jedis-failover.start-timeout=1m")
          .run(context -> assertThat(context).hasNotFailed());
    }
  }

  @ParameterizedTest(name = "{0} {1}")
  @CsvSource({
    "jedis.pool.max-active=8 jedis.pool.max-wait=1ms, 32 32 until callTimeout, ''",
    "lettuce.pool.max-active=8, 32 32 until callTimeout, have no effect",
    "lettuce.pool.max-active=200, 200 200 until callTimeout, ''",
    "lettuce.pool.max-active=1000, 256 256 until callTimeout, ''",
    "lettuce.pool.max-active=-1, 256 256 until callTimeout, ''",
    "lettuce.pool.max-active=200 jedis.pool.max-idle=4, 200 200 until callTimeout, ''"
  })
  void thePoolSizeComesFromLettuceOnly(String properties, String pool, String warning) {
    try (RedisServers servers = RedisServers.open();
        LogLines log = LogLines.from(Level.WARN)) {
      application(servers.start().address())
          .withPropertyValues(
              Stream.of(properties.split(" "))
                  .map(property -> "spring.data.redis." + property)
                  .toArray(String[]::new))
          .run(context -> assertThat(pool(context)).isEqualTo(pool));

      assertThat(log.with(".pool."))
          .hasSize(warning.isEmpty() ? 0 : 1)
          .allMatch(line -> line.contains(warning));
    }
  }

  @Test
  void theLibrarysPoolSettingsWin() {
    try (RedisServers servers = RedisServers.open()) {
      ApplicationContextRunner application =
          application(servers.start().address())
              .withPropertyValues(JEDIS_POOL + "max-wait=1ms", BootPool.LETTUCE_SIZE + "=200");

      application.run(context -> assertThat(pool(context)).isEqualTo("200 200 until callTimeout"));
      application
          .withPropertyValues("jedis-failover.pool.max-total=50")
          .run(context -> assertThat(pool(context)).isEqualTo("50 50 until callTimeout"));
      application
          .withPropertyValues("jedis-failover.compatibility=jedis")
          .run(context -> assertThat(pool(context)).isEqualTo("32 32 PT0.001S"));
    }
  }

  @Test
  void consumersKeepTheirAllowance() {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode node = servers.start();
      application(node.address())
          .withPropertyValues(BootPool.LETTUCE_SIZE + "=33")
          .run(
              context -> {
                RedisFailoverClient client = context.getBean(RedisFailoverClient.class);
                for (int i = 0; i < 40; i++) {
                  new Thread(() -> client.blpop(0, "jobs")).start();
                }
                await().until(() -> "40".equals(node.info("clients").get("blocked_clients")));
                client.rpush("jobs", "job ".repeat(40).split(" "));
              });
    }
  }

  private static String pool(ApplicationContext context) {
    return context
        .getBean(RedisFailoverClient.class)
        .dump()
        .replaceFirst(
            "(?s).*pool.maxTotal (\\d+).*pool.maxIdle (\\d+).*pool.maxWait ([^\\n]+).*",
            "$1 $2 $3");
  }
}
