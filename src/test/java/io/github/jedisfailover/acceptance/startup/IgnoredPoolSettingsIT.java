package io.github.jedisfailover.acceptance.startup;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.config.Preset;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Waits;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.ConnectionPoolConfig;

/** A {@code JedisFailoverPool} applies a {@code pool.*} setting or warns of it. */
class IgnoredPoolSettingsIT {
  private final RedisServers servers = RedisServers.open();
  private final String address = servers.start().address().toString();

  @AfterEach
  void close() {
    servers.close();
  }

  @Test
  void namesEachIgnoredSettingOnce() {
    Properties properties = new Properties();
    properties.setProperty("redis.pool.test-on-borrow", "true");
    Consumer<JedisFailoverPool.Builder> calls =
        builder ->
            builder
                .uri("redis+failover://" + address + "?pool.maxTotal=64&pool.maxWait=100ms")
                .settings(Map.of("pool", Map.of("maxTotal", 32, "minIdle", 1)))
                .settings(properties, "redis.");

    assertThat(warnings(calls, 8))
        .containsExactly(
            "[mymaster] JedisFailoverPool ignores pool.maxTotal, pool.maxWait, pool.minIdle,"
                + " pool.testOnBorrow. Use poolConfig(..), or set preset to recommended");
  }

  @Test
  void doesNotWarnIfNothingIsIgnored() {
    Map<String, Integer> size = Map.of("pool.maxTotal", 64);
    assertThat(warnings(b -> b.settings(size).preset(Preset.STANDARD), 64)).isEmpty();
    assertThat(warnings(b -> b.settings(Map.of("preset", "standard")).settings(size), 64))
        .isEmpty();
    assertThat(warnings(b -> b.poolConfig(new ConnectionPoolConfig()), 8)).isEmpty();
  }

  private List<String> warnings(Consumer<JedisFailoverPool.Builder> calls, int expectedSize) {
    JedisFailoverPool.Builder builder = JedisFailoverPool.builder().nodes(address).staticNodes();
    calls.accept(builder);
    try (LogLines lines = LogLines.from(Level.WARN);
        JedisFailoverPool pool = builder.startTimeout(Waits.DEFAULT).build()) {
      assertThat(pool.getMaxTotal()).isEqualTo(expectedSize);
      return lines.with("JedisFailoverPool ignores");
    }
  }
}
