package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.ConnectionPoolConfig;

/** Checks how many idle connections a pool keeps. */
class IdleLimitIT {
  private static final int MOST_IDLE = 2;

  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  private long opened() {
    return received(stage.one) + received(stage.two);
  }

  private static long received(RedisNode node) {
    return Long.parseLong(node.info("stats").get("total_connections_received"));
  }

  private static long idle(RedisNode node) {
    return ("" + node.command("CLIENT", "LIST", "TYPE", "normal"))
        .lines()
        .filter(line -> line.contains(" cmd=get "))
        .count();
  }

  @ParameterizedTest
  @ValueSource(ints = {30, -1, MOST_IDLE})
  void anUnlimitedPoolKeepsMinIdleWithoutReopeningConnections(int maxIdle) {
    ConnectionPoolConfig pool = new ConnectionPoolConfig();
    pool.setMaxTotal(-1);
    pool.setMaxIdle(maxIdle);
    pool.setMinIdle(20);
    pool.setTimeBetweenEvictionRuns(Duration.ofMillis(100));
    try (RedisFailoverClient redis = stage.client(b -> b.poolConfig(pool))) {
      redis.set("key", "value");

      // The evictor sends PING, and would have closed a surplus after one second.

      await()
          .until(
              () ->
                  clients().filter(line -> line.matches(".* age=(?![012] ).* cmd=ping .*")).count()
                      >= 20);
    }
  }

  private Stream<String> clients() {
    return ("" + stage.master.command("CLIENT", "LIST", "TYPE", "normal")).lines();
  }

  @Test
  void connectionsAboveMaxIdleAreReusedUnderLoadAndClosedAfterwards() throws Exception {
    ConnectionPoolConfig pool = new ConnectionPoolConfig();
    pool.setMaxTotal(100);
    pool.setMaxIdle(MOST_IDLE);
    pool.setTimeBetweenEvictionRuns(Duration.ofSeconds(1));
    try (RedisFailoverClient redis = stage.client(b -> b.poolConfig(pool))) {
      redis.set("key", "value");
      stage.syncReplicas();
      long before = opened();
      List<Future<?>> readers = new ArrayList<>();
      for (int i = 0; i < 32; i++) {
        readers.add(
            stage.callers.submit(
                () -> {
                  for (int n = 0; n < 300; n++) {
                    redis.get("key");
                  }
                }));
      }
      for (Future<?> reader : readers) {
        Waits.resultOf(reader);
      }
      assertThat(opened() - before).as("for 9,600 reads").isLessThan(300);
      await()
          .untilAsserted(
              () ->
                  assertThat(List.of(idle(stage.one), idle(stage.two)))
                      .allMatch(n -> n <= MOST_IDLE));
    }
  }
}
