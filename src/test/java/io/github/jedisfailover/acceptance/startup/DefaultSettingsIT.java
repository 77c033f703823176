package io.github.jedisfailover.acceptance.startup;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.leads;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.Jedis;

/** The default settings with each failover mode and each client type. */
@NullMarked
class DefaultSettingsIT {
  private static final String[] CLIENT_VALUES = {
    "retryWrites true",
    "sharedConnections ALL",
    "sharedWriteLimit 200",
    "pool.maxTotal 32",
    "pool.maxIdle 32"
  };

  @Test
  void theNodesAloneFailOverAndAClientThatMayNotLeadFollows() {
    try (ElectionStage stage = new ElectionStage(2);
        RedisFailoverClient leader = client(stage.group(), builder -> {});
        RedisFailoverClient follower = client(stage.group(), builder -> builder.mayLead(false))) {
      stage.awaitHealthy(leader, follower);
      assertThat(leads(leader)).isTrue();
      assertThat(leader.dump())
          .contains(CLIENT_VALUES)
          .contains("unreachableAfter PT3S", "hungAfter PT10S");
      assertThat(follower.dump()).contains(CLIENT_VALUES).contains("mayLead false");

      RedisNode first = stage.group().master();
      first.kill();
      RedisNode next = stage.group().awaitMasterOtherThan(first);

      assertThat(leader.incr("calls")).isEqualTo(1);
      assertThat(follower.incr("calls")).isEqualTo(2);
      assertThat(next.command("GET", "calls")).isEqualTo("2");
    }
  }

  @Test
  void oneServerIsEnough() {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup single = servers.group(0);
      try (RedisFailoverClient client = client(single, builder -> {})) {
        assertThat(client.incr("calls")).isEqualTo(1);
        assertThat(client.dump()).contains(CLIENT_VALUES);
        assertThat(ElectionStage.setting(single.master())).isEmpty();
      }
    }
  }

  @Test
  void anotherModeGetsOnlyTheClientsValues() {
    try (ReplicatedRedis redis = ReplicatedRedis.builder().start()) {
      NodeAddress[] voters = redis.monitorAddresses().toArray(NodeAddress[]::new);
      List<Consumer<RedisFailoverClient.Builder>> modes =
          List.of(
              builder -> builder.sentinels(voters),
              builder -> builder.settings(Map.of("sentinels", redis.monitorAddresses())),
              builder -> builder.settings(Map.of("monitors", redis.monitorAddresses())),
              builder -> builder.monitor(MonitorConfig.builder().voters(voters).build()),
              builder -> builder.monitor(redis.monitors().get(0).monitor()),
              builder -> builder.staticNodes(),
              builder -> builder.settings(Map.of("staticNodes", true)));
      Consumer<RedisFailoverClient.Builder> name = b -> b.masterName(redis.masterName());

      assertThat(modes)
          .allSatisfy(
              calls -> {
                try (RedisFailoverClient client = client(redis.group(), calls.andThen(name))) {
                  assertThat(client.incr("calls")).isPositive();
                  assertThat(client.dump())
                      .contains(CLIENT_VALUES)
                      .doesNotContain("election NODES", "unreachableAfter PT3S", "hungAfter PT10S");
                }
              });
    }
  }

  @Test
  void aJedisPoolLeadsAndLends200Objects() {
    try (ElectionStage stage = new ElectionStage(2);
        JedisFailoverPool pool = pool(stage.group(), builder -> {})) {
      List<Jedis> borrowed = new ArrayList<>();
      while (borrowed.size() < 200) {
        borrowed.add(pool.getResource());
      }
      assertThat(pool.getNumActive()).isEqualTo(200);
      borrowed.forEach(Jedis::close);

      assertThat(pool.getMaxTotal()).isEqualTo(200);
      await().untilAsserted(() -> assertThat(pool.dump()).contains("this client leads"));
      assertThat(pool.dump()).contains("unreachableAfter PT3S", "hungAfter PT10S");
    }
  }

  @Test
  void onlyAGivenSizeChangesTheLimitOfAJedisPool() {
    Map<Consumer<JedisFailoverPool.Builder>, Integer> sizes =
        Map.of(
            builder -> builder.poolConfig(new ConnectionPoolConfig()), 8,
            builder -> builder.settings(Map.of("pool.maxTotal", 20)), 20,
            builder -> builder.staticNodes().settings(Map.of("pool.maxTotal", 64)), 64,
            builder -> builder.staticNodes(), 200,
            builder -> builder.settings(Map.of("pool.testOnBorrow", true)), 200);
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup single = servers.group(0);
      sizes.forEach(
          (own, size) -> {
            try (JedisFailoverPool pool = pool(single, own)) {
              assertThat(pool.getMaxTotal()).isEqualTo(size);
            }
          });
    }
  }

  private static RedisFailoverClient client(
      RedisGroup group, Consumer<RedisFailoverClient.Builder> calls) {
    RedisFailoverClient.Builder builder = RedisFailoverClient.builder().nodes(group.addresses());
    calls.accept(builder);
    return builder.startTimeout(Waits.DEFAULT).callTimeout(Waits.DEFAULT).build();
  }

  private static JedisFailoverPool pool(
      RedisGroup group, Consumer<JedisFailoverPool.Builder> calls) {
    JedisFailoverPool.Builder builder = JedisFailoverPool.builder().nodes(group.addresses());
    calls.accept(builder);
    return builder.startTimeout(Waits.DEFAULT).build();
  }
}
