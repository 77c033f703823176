package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.github.jedisfailover.FailoverPipeline;
import io.github.jedisfailover.FailoverView;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.exceptions.ReplicaUnavailableException;
import io.github.jedisfailover.testsupport.SlowLink;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/** Checks views that have a short call timeout or fail fast. */
class FailFastViewsIT {
  private static final Duration SHORT = Duration.ofMillis(500);

  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  @Test
  void readsWritesAndPipelinesTimeOutOnFrozenNodes() {
    try (RedisFailoverClient redis = stage.client()) {
      FailoverView brief = redis.within(SHORT);
      assertThat(brief.set("key", "value")).isEqualTo("OK");
      assertThat(brief.get("key")).isEqualTo("value");
      stage.syncReplicas();
      stage.master.freeze();
      stage.one.freeze();
      stage.two.freeze();
      assertTimeoutPreemptively(
          Waits.DEFAULT,
          () -> {
            assertThatThrownBy(() -> brief.get("key"))
                .isInstanceOf(ReplicaUnavailableException.class);
            assertThatThrownBy(() -> brief.incr("n"))
                .as("not sent if the connection was idle, and is asked first")
                .isInstanceOfAny(OutcomeUnknownException.class, MasterUnavailableException.class);
            FailoverPipeline pipeline = brief.pipelined();
            pipeline.incr("n");
            assertThatThrownBy(pipeline::sync).isInstanceOf(JedisConnectionException.class);
          });
      stage.master.thaw();
      stage.one.thaw();
      stage.two.thaw();
      assertThat(redis.get("key")).isEqualTo("value");
      assertThat(stage.source.hints).as("a short limit says nothing of a node").isEmpty();
    }
  }

  @Test
  @Tag("alone") // It measures how long the calls take.
  void aFailFastViewDoesNotWaitForAMaster() {
    try (RedisFailoverClient redis = stage.client()) {
      FailoverView eager = redis.failingFast();
      assertThat(eager.incr("n")).isEqualTo(1);
      stage.master.kill();
      assertTimeoutPreemptively(
          Duration.ofSeconds(15),
          () -> {
            for (int i = 0; i < 50; i++) {
              assertThatThrownBy(() -> eager.incr("n"))
                  .isInstanceOf(MasterUnavailableException.class);
            }
          });
      stage.switchToOne();
      assertThat(eager.incr("n")).isPositive();
    }
  }

  @Test
  void aFailFastCallLeavesTheQueueOfAFrozenMaster() {
    stage.source.say(stage.master);
    try (RedisFailoverClient redis =
            stage.client(b -> b.settings(Map.of("pool.maxTotal", 1, "pool.maxWait", "10m")));
        AbstractTransaction holder = redis.transaction(false)) {
      holder.get("key");
      FailoverView eager = redis.failingFast();
      FailoverPipeline pipeline = eager.pipelined();
      pipeline.incr("n");
      stage.master.freeze();
      List<Future<Throwable>> calls =
          Stream.<Runnable>of(
                  () -> eager.incr("n"),
                  () -> eager.get("n"),
                  pipeline::sync,
                  () -> eager.transact(t -> t.incr("n")))
              .map(call -> stage.callers.submit(() -> catchThrowable(call::run)))
              .toList();
      assertThat(calls)
          .allSatisfy(
              call ->
                  assertThat(Waits.resultOf(call))
                      .isInstanceOfAny(
                          MasterUnavailableException.class, ReplicaUnavailableException.class));
      stage.master.thaw();
      assertThat(stage.master.calls("incr")).isZero();
    }
  }

  @Test
  void aFailFastCallLeavesTheQueueOfASharedConnection() throws Exception {
    stage.source.say(stage.master);
    try (RedisFailoverClient redis = stage.client(b -> b.settings(Map.of("sharedWriteLimit", 1)))) {
      stage.warmUpTrusted(redis, 1);
      await()
          .during(Duration.ofSeconds(1))
          .until(() -> redis.incr("other") > 0 && redis.dump().contains("writes in flight"));
      stage.master.freeze();
      Future<Long> sent = stage.callers.submit(() -> redis.incr("other"));
      stage.callers.stayBlocked(sent);

      Future<Throwable> queued =
          stage.callers.submit(() -> catchThrowable(() -> redis.failingFast().incr("n")));
      assertThat(Waits.resultOf(queued)).isInstanceOf(MasterUnavailableException.class);

      stage.master.thaw();
      assertThat(Waits.resultOf(sent)).isPositive();
      assertThat(redis.incr("n")).isOne();
    }
  }

  @Test
  void aZeroTimeoutIsRejected() {
    try (RedisFailoverClient redis = stage.client()) {
      assertThatThrownBy(() -> redis.within(Duration.ZERO))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("callTimeout");
    }
  }

  @Test
  void timeoutsOfAViewDoNotMarkTheMasterUnhealthy() {
    int master = stage.master.address().port();
    try (SlowLink far = SlowLink.to(stage.master, Duration.ZERO);
        RedisFailoverClient redis =
            stage.client(
                b ->
                    b.readFrom(ReadFrom.MASTER_PREFERRED)
                        .addressMapper(a -> a.getPort() == master ? at(far) : a))) {
      redis.set("key", "value");
      assertThat(redis.get("key")).isEqualTo("value");
      far.delay(Duration.ofMillis(90));
      redis.set("key", "next");
      FailoverView brief = redis.within(Duration.ofMillis(30));
      for (int i = 0; i < 5; i++) {
        assertThat(catchThrowable(() -> brief.get("key"))).isInstanceOfAny(JedisException.class);
        assertThat(redis.health().reasons()).isEmpty();
      }
    }
  }

  private static HostAndPort at(SlowLink link) {
    return new HostAndPort(link.address().host(), link.address().port());
  }
}
