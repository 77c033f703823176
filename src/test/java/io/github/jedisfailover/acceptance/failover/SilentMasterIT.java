package io.github.jedisfailover.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.ConnectionPoolConfig;

/** A master that says nothing, while replicas have everything. */
class SilentMasterIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.master.thaw();
    stage.close();
  }

  /** Nothing is known yet of how long it takes to answer; its socket would wait for minutes. */
  @Test
  void theFirstReadThatWantsItIsServedByAReplica() {
    try (RedisFailoverClient redis = stage.client(b -> b.callTimeout(Duration.ofSeconds(10)))) {
      redis.set("key", "written");
      stage.syncReplicas();
      stage.master.freeze();
      assertThat(redis.get("key")).isEqualTo("written");
    }
  }

  /** The only connection is held by a write, which hangs for as long as its socket waits. */
  @Test
  void aReadDoesNotStandInLineBehindAWriteThatHangs() {
    try (RedisFailoverClient redis =
        stage.client(b -> b.callTimeout(Duration.ofMinutes(5)).poolConfig(oneConnection()))) {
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

  /** It is replaced: another one answers. */
  @Test
  void theLogNamesTheMasterThatIsSilentAndTheOneThatAnswers() {
    try (LogLines lines = LogLines.from(Level.INFO);
        RedisFailoverClient redis = stage.client(b -> b.callTimeout(Duration.ofSeconds(10)))) {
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
            redis.get("key"); // has to see it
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
