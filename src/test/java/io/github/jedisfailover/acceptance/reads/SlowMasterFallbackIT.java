package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.SlowLink;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.HostAndPortMapper;

/** A strong read that no replica can serve waits for a master that has become slow. */
@NeedsRedis7("a pause of the replication stream")
class SlowMasterFallbackIT {

  @ParameterizedTest(name = "sharedConnections {0}, {1} attempts")
  @CsvSource({"off, 1000", "off, 1", "on, 1"})
  void theMasterServesItAfterTheBriefLimit(String shared, String attempts) {
    Map<String, String> settings =
        Map.of("sharedConnections", shared, "retry.maxAttempts", attempts, "callTimeout", "20s");
    try (FaultStage stage = new FaultStage();
        SlowLink link = SlowLink.to(stage.master, Duration.ZERO);
        RedisFailoverClient redis =
            stage.client(
                b -> b.settings(settings).addressMapper(through(link, stage.master.port())))) {
      redis.set("key", "value");
      stage.syncReplicas();
      FaultStage.awaitStrongReads(redis, stage.one, stage.two);
      StrongStage.stopApplying(stage.one);
      StrongStage.stopApplying(stage.two);
      stage.master.command("SET", "other", "new");
      link.delay(Duration.ofMillis(150));
      keepHearingFromMaster(stage, redis);

      assertThat(redis.reading(ReadFrom.MASTER).get("other")).isEqualTo("new");
      assertThat(redis.get("key")).isEqualTo("value");
      assertThat(redis.hgetAll("hash")).isEmpty();
    }
  }

  /** The remaining replica cannot serve without the master, so leaving the master gains nothing. */
  @ParameterizedTest(name = "sharedConnections {0}")
  @ValueSource(strings = {"off", "on"})
  void theMasterRunsItOnceWhileAReplicaIsDown(String shared) {
    Map<String, String> settings =
        Map.of("sharedConnections", shared, "socketTimeout", "10s", "callTimeout", "20s");
    try (FaultStage stage = new FaultStage();
        SlowLink link = SlowLink.to(stage.master, Duration.ZERO);
        RedisFailoverClient redis =
            stage.client(
                b -> b.settings(settings).addressMapper(through(link, stage.master.port())))) {
      redis.set("key", "value");
      stage.syncReplicas();
      FaultStage.awaitStrongReads(redis, stage.one, stage.two);
      stage.two.kill();
      await().until(() -> StrongStage.getsAt(stage.master, () -> redis.get("key")) == 100);
      link.delay(Duration.ofMillis(600));
      long before = stage.master.calls("get");

      assertThat(redis.get("key")).isEqualTo("value");

      assertThat(stage.master.calls("get") - before).isEqualTo(1);
    }
  }

  /** Replies to other threads show that the master responds. */
  private static void keepHearingFromMaster(FaultStage stage, RedisFailoverClient redis) {
    AtomicInteger replies = new AtomicInteger();
    for (int i = 0; i < 5; i++) {
      long pauseNanos = 7_000_000L * i;
      stage.callers.submit(
          () -> {
            while (!Thread.currentThread().isInterrupted()) {
              redis.reading(ReadFrom.MASTER).exists("other");
              replies.incrementAndGet();
              LockSupport.parkNanos(pauseNanos);
            }
          });
    }
    await().until(() -> replies.get() >= 30);
  }

  private static HostAndPortMapper through(SlowLink link, int port) {
    HostAndPort route = new HostAndPort(link.address().host(), link.address().port());
    return node -> node.getPort() == port ? route : node;
  }
}
