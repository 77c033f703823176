package io.github.jedisfailover.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.ConnectionPoolConfig;

/** The master stops responding while the replicas have all of its data. */
class UnresponsiveMasterIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.master.thaw();
    stage.close();
  }

  /** The client has not measured the master's latency yet, and the socket timeout is minutes. */
  @Test
  void theFirstReadFallsBackFromAFrozenMasterToAReplica() {
    try (RedisFailoverClient redis = stage.client(b -> b.callTimeout(Duration.ofSeconds(10)))) {
      redis.set("key", "written");
      stage.syncReplicas();
      stage.master.freeze();
      assertThat(redis.get("key")).isEqualTo("written");
    }
  }

  /** A hanging write holds the shared connection, or the only connection of the pool. */
  @ParameterizedTest
  @EnumSource(names = {"ALL", "OFF"})
  void aReadDoesNotQueueBehindAHangingWrite(SharedConnections sharing) {
    try (RedisFailoverClient redis =
        stage.client(b -> b.sharedConnections(sharing).poolConfig(oneConnection()))) {
      redis.set("key", "written");
      stage.syncReplicas();
      stage.master.freeze();
      stage.callers.stayBlocked(stage.callers.submit(() -> redis.set("key", "late")));
      assertTimeoutPreemptively(
          Waits.DEFAULT, () -> assertThat(redis.get("key")).isEqualTo("written"));
    }
  }

  private static ConnectionPoolConfig oneConnection() {
    ConnectionPoolConfig pool = new ConnectionPoolConfig();
    pool.setMaxTotal(1);
    return pool;
  }

  /**
   * Reads at the master resume after a failover, so the two log lines name different nodes. A
   * strong read after a replicated write would not need the master.
   */
  @Test
  void theLogNamesTheUnresponsiveMasterAndItsSuccessor() {
    try (LogLines lines = LogLines.from(Level.INFO);
        RedisFailoverClient redis =
            stage.client(
                b -> b.callTimeout(Duration.ofSeconds(10)).consistency(Consistency.FOLLOWING))) {
      redis.set("key", "written");
      stage.syncReplicas();
      stage.master.freeze();
      awaitLine(lines, stage.master + " does not answer reads. ", () -> redis.get("key"));
      stage.switchToOne();
      awaitLine(
          lines,
          stage.one + " answers reads. ",
          () -> {
            redis.set("key", "again");
            redis.get("key"); // This read must observe the write.
          });
    }
  }

  private static void awaitLine(LogLines lines, String text, Runnable use) {
    await(text)
        .until(
            () -> {
              use.run();
              return !lines.with(text).isEmpty();
            });
  }
}
