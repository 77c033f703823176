package io.github.jedisfailover.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.ConnectionPoolConfig;

/** A write holds the only connection to a hung master, and has not sent its command yet. */
class ReadBehindHandshakeIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.master.thaw();
    stage.close();
  }

  @Test
  void aReplicaServesTheReadWhileTheWriteOpensAConnection() {
    try (RedisFailoverClient redis =
        client(
            pool -> {
              pool.setMinEvictableIdleDuration(Duration.ofMillis(1));
              pool.setTimeBetweenEvictionRuns(Duration.ofMillis(50));
              pool.setTestWhileIdle(false);
            })) {
      redis.set("key", "written");
      await()
          .untilAsserted(
              () ->
                  assertThat(stage.master.command("CLIENT", "LIST").toString())
                      .doesNotContain(" cmd=set "));
      assertReadIsServed(redis);
    }
  }

  @Test
  void aReplicaServesTheReadWhileTheWriteChecksAnIdleConnection() {
    try (RedisFailoverClient redis = client(pool -> {})) {
      redis.set("key", "written");
      await()
          .untilAsserted(
              () ->
                  assertThat(stage.master.command("CLIENT", "LIST").toString())
                      .containsPattern(" idle=[2-9] .* cmd=set "));
      assertReadIsServed(redis);
    }
  }

  @Test
  void aReplicaServesTheReadWhileThePoolTestsOnBorrow() {
    try (RedisFailoverClient redis = client(pool -> pool.setTestOnBorrow(true))) {
      redis.set("key", "written");
      assertReadIsServed(redis);
    }
  }

  private RedisFailoverClient client(Consumer<ConnectionPoolConfig> settings) {
    ConnectionPoolConfig pool = new ConnectionPoolConfig();
    pool.setMaxTotal(1);
    settings.accept(pool);
    return stage.client(builder -> builder.callTimeout(Duration.ofMinutes(5)).poolConfig(pool));
  }

  private void assertReadIsServed(RedisFailoverClient redis) {
    stage.syncReplicas();
    stage.master.freeze();
    Future<String> write = stage.callers.submit(() -> redis.set("key", "late"));
    stage.callers.stayBlocked(write);

    assertThat(stage.callers.submit(() -> redis.get("key")))
        .succeedsWithin(Duration.ofMillis(FaultStage.CONNECTIONS.getSocketTimeoutMillis() / 2))
        .isEqualTo("written");
    assertThat(write).isNotDone();
  }
}
