package io.github.jedisfailover.acceptance.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.HandFedSource;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisPoolConfig;
import redis.clients.jedis.RedisProtocol;

class BuilderTest {
  @Test
  void refusesAnOffThatWouldNotReachTheMonitor() {
    RedisFailoverClient.Builder builder =
        RedisFailoverClient.builder().nodes("127.0.0.1:1").monitor(MonitorConfig.builder().build());

    assertThatThrownBy(() -> builder.settings(Map.of("hungAfter", "off")).build())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("withoutHungAfter()");
  }

  @Test
  void refusesTwoWaysToFindTheMaster() {
    assertThatThrownBy(
            () ->
                RedisFailover.builder()
                    .nodes("h:1")
                    .source(new HandFedSource())
                    .monitor(MonitorConfig.builder().voters("h:2").build())
                    .build())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(
            "More than one failover mode is configured: [monitor(MonitorConfig), source(TopologySource)]. Keep only one.");
  }

  @Test
  void refusesToStartWithoutNodes() {
    assertThatThrownBy(() -> RedisFailover.builder().source(new HandFedSource()).build())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("nodes must be set");
    assertThatThrownBy(() -> RedisFailoverClient.builder().build())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("nodes must be set");
  }

  @Test
  void aPoolThatCannotStartNamesTheSettingAndLeavesNothingBehind() {
    MonitorConfig monitor = MonitorConfig.builder().voters("h:2").build();
    assertThatThrownBy(() -> new JedisFailoverPool("orders", Set.of(), monitor))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("nodes must be 1..100, was 0");
    assertThatThrownBy(() -> new JedisFailoverPool("two words", Set.of("h:1"), monitor))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("masterName");
    assertThatThrownBy(() -> JedisFailoverPool.builder().nodes("h:1", "h:2").build())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("nodes must have at least three addresses");
    assertThatThrownBy(
            () ->
                JedisFailoverPool.builder()
                    .nodes("h:1")
                    .clientName("masterless")
                    .source(new HandFedSource())
                    .startTimeout(Duration.ofMillis(50))
                    .build())
        .isInstanceOf(MasterUnavailableException.class)
        .hasMessageContaining("no master found within 50 ms. Nodes: h:1: ");
    assertThat(Thread.getAllStackTraces().keySet())
        .noneMatch(thread -> thread.isAlive() && thread.getName().startsWith("ha-masterless"));
  }

  @Test
  void aPoolCopiesItsConfigurationOfObjectsOfEitherType() {
    JedisPoolConfig config = new JedisPoolConfig();
    config.setMaxTotal(3);
    JedisFailoverPool.Builder builder =
        JedisFailoverPool.builder()
            .nodes("h:1")
            .source(new HandFedSource())
            .startTimeout(Duration.ZERO)
            .poolConfig(config);
    config.setMaxTotal(5);
    try (JedisFailoverPool pool = builder.build()) {
      assertThat(pool.getMaxTotal()).isEqualTo(3);
      assertThat(pool.getCurrentHostMaster()).isNull();
    }
    try (JedisFailoverPool pool = builder.poolConfig(new ConnectionPoolConfig()).build()) {
      assertThat(pool.getMaxTotal()).isEqualTo(new ConnectionPoolConfig().getMaxTotal());
    }
  }

  @Test
  void keepsAnExplicitProtocolAndOtherwiseUsesResp2() {
    assertThat(settled(DefaultJedisClientConfig.builder().protocol(RedisProtocol.RESP3)))
        .isEqualTo(RedisProtocol.RESP3);
    assertThat(settled(DefaultJedisClientConfig.builder())).isEqualTo(RedisProtocol.RESP2);
    assertThat(settled(DefaultJedisClientConfig.builder().serverDefaultProtocol()))
        .isEqualTo(RedisProtocol.RESP2);
  }

  private static RedisProtocol settled(DefaultJedisClientConfig.Builder config) {
    try (RedisFailover ha =
        RedisFailover.builder()
            .nodes("h:1")
            .source(new HandFedSource())
            .startTimeout(Duration.ZERO)
            .clientConfig(config.build())
            .build()) {
      return ha.clientConfig().getRedisProtocol();
    }
  }
}
