package io.github.jedisfailover.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;

/**
 * Without multiplexing, a write holds the only connection to the master, and has not sent its
 * command yet.
 */
class ReadAtBusyPoolIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.master.thaw();
    stage.close();
  }

  /** With {@code following}, the read after a write goes to the master. */
  @Test
  void aSlowAddressLookupDoesNotMakeAHealthyMasterUnresponsive() {
    ConnectionPoolConfig pool = new ConnectionPoolConfig();
    pool.setMaxTotal(1);
    pool.setMinEvictableIdleDuration(Duration.ofMillis(1));
    pool.setTimeBetweenEvictionRuns(Duration.ofMillis(50));
    pool.setTestWhileIdle(false);
    ReentrantLock lookup = new ReentrantLock();
    JedisClientConfig config =
        DefaultJedisClientConfig.builder()
            .hostAndPortMapper(
                node -> {
                  if (node.getPort() == stage.master.port()) {
                    lookup.lock();
                    lookup.unlock();
                  }
                  return node;
                })
            .build();
    try (RedisFailoverClient redis =
        stage.client(
            b ->
                b.sharedConnections(SharedConnections.OFF)
                    .poolConfig(pool)
                    .clientConfig(config)
                    .consistency(Consistency.FOLLOWING))) {
      redis.set("key", "written");
      FaultStage.warmUp(redis, 1);
      await().until(() -> FaultStage.warmConnections(stage.master).isEmpty());
      Future<String> read;
      lookup.lock();
      try {
        stage.callers.stayBlocked(stage.callers.submit(() -> redis.incr("n")));
        read = stage.callers.submit(() -> redis.get("key"));
        await("the read keeps waiting for the master")
            .during(Duration.ofSeconds(2))
            .until(() -> !read.isDone());
      } finally {
        lookup.unlock();
      }
      assertThat(read).succeedsWithin(Waits.DEFAULT).isEqualTo("written");
    }
  }

  @Test
  void aReplicaServesTheReadWhileTheWriteChecksAnIdleConnection() {
    try (RedisFailoverClient redis = client(pool -> {})) {
      redis.set("key", "written");
      FaultStage.warmUp(redis, 1);
      await()
          .untilAsserted(
              () ->
                  assertThat(stage.master.command("CLIENT", "LIST").toString())
                      .containsPattern(" idle=[2-9] .* cmd=get "));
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
    return stage.client(
        builder -> builder.sharedConnections(SharedConnections.OFF).poolConfig(pool));
  }

  private void assertReadIsServed(RedisFailoverClient redis) {
    stage.syncReplicas();
    stage.master.freeze();
    Future<String> write = stage.callers.submit(() -> redis.set("key", "late"));
    stage.callers.stayBlocked(write);

    assertThat(stage.callers.submit(() -> redis.get("key")))
        .succeedsWithin(Waits.DEFAULT)
        .isEqualTo("written");
    assertThat(write).isNotDone();
  }
}
