package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.SlowLink;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractPipeline;

/** Reads that take turns skip a replica that is much slower than another one. */
@Tag("alone") // Other tests would delay the replicas unevenly.
@Tag("client")
class SlowReplicaIT {
  private static final String WARNING = " is slow: ";
  private static final Duration BUSY = Duration.ofMillis(30);
  private static final Duration SEVERAL_WINDOWS = Duration.ofSeconds(8);

  private final FaultStage stage = new FaultStage();
  private final LogLines log = LogLines.from(Level.WARN);
  private final List<Future<?>> readers = new ArrayList<>();
  private volatile boolean reading = true;

  @AfterEach
  void close() {
    reading = false;
    log.close();
    stage.close();
  }

  @Test
  @Tag("gate")
  void aBusyReplicaLosesItsTurnsUntilItRecovers() throws Exception {
    try (RedisFailoverClient redis = following(ReadFrom.REPLICA_PREFERRED)) {
      HealthStatus health = redis.health().status();
      read(2, 5, () -> redis.get("key"));
      stage.two.slow(BUSY);
      awaitSlow(redis, stage.two);

      assertThat(shareOfTwo("type", i -> redis.type("key"))).isLessThan(10);
      assertThat(shareOfTwo("lrange", i -> redis.lrange("list", 0, -1))).isZero();
      assertThat(shareOfTwo("llen", i -> pipelined(redis))).isZero();
      assertThat(shareOfTwo("hgetall", i -> redis.hgetAll("hash:" + i))).isBetween(30L, 70L);
      assertThat(stage.master.calls("get")).isZero();
      assertThat(redis.health().status()).isEqualTo(health);

      stage.two.slow(Duration.ZERO);
      await().until(() -> !redis.dump().contains("quick reads were delayed"));
      stopReading();
      assertThat(shareOfTwo("strlen", i -> redis.strlen("key"))).isEqualTo(50);
      assertThat(log.with(WARNING)).singleElement().asString().contains("" + stage.two.address());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"replica", "any", "replicaPreferred;within=10s"})
  void everyPolicyWithTurnsAvoidsIt(String policy) {
    try (RedisFailoverClient redis = following(ReadFrom.parse(policy))) {
      read(2, 5, () -> redis.get("key"));
      stage.two.slow(BUSY);
      awaitSlow(redis, stage.two);

      assertThat(shareOfTwo("lrange", i -> redis.lrange("list", 0, -1))).isZero();
    }
  }

  /** Each read at this replica ends with its early timeout, and then uses the other one. */
  @Test
  void readsThatTimeOutCount() {
    try (RedisFailoverClient redis = following(ReadFrom.REPLICA_PREFERRED)) {
      read(8, 20, () -> redis.get("key"));
      stage.two.slow(Duration.ofMillis(900));

      awaitSlow(redis, stage.two);
    }
  }

  @Test
  void aSlowReplicaRemainsTheFallbackBeforeTheMaster() throws Exception {
    try (RedisFailoverClient redis = following(ReadFrom.REPLICA_PREFERRED)) {
      read(2, 5, () -> redis.get("key"));
      stage.two.slow(BUSY);
      awaitSlow(redis, stage.two);
      stopReading();

      stage.one.kill();
      IntStream.range(0, 10).forEach(i -> redis.strlen("key"));

      assertThat(stage.two.calls("strlen")).isEqualTo(10);
    }
  }

  @Test
  void aMonotonicThreadStaysWithItsSlowReplica() {
    try (RedisFailoverClient redis = stage.client(b -> b.consistency(Consistency.MONOTONIC))) {
      IntStream.range(0, 5).forEach(i -> redis.strlen("key"));
      RedisNode own = stage.one.calls("strlen") > 0 ? stage.one : stage.two;
      // A thread's hash selects its replica, and the comparison needs reads at both.
      await()
          .until(
              () -> {
                read(1, 5, () -> redis.get("key"));
                return stage.one.calls("get") > 0 && stage.two.calls("get") > 0;
              });
      own.slow(BUSY);
      awaitSlow(redis, own);

      IntStream.range(0, 10).forEach(i -> redis.type("key"));

      assertThat(own.calls("type")).isEqualTo(10);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 30})
  void onlyALargeDifferenceInDistanceCounts(int millis) throws Exception {
    try (SlowLink near = SlowLink.to(stage.one, Duration.ZERO);
        SlowLink far = SlowLink.to(stage.two, Duration.ofMillis(millis))) {
      stage.source.say(
          List.of(
              NodeView.master(stage.master.address()),
              NodeView.replica(near.address()),
              NodeView.replica(far.address())));
      try (RedisFailoverClient redis = following(ReadFrom.REPLICA_PREFERRED)) {
        read(4, 5, () -> redis.get("key"));
        if (millis == 2) {
          assertNoneIsAvoided(SEVERAL_WINDOWS);
        } else {
          await().until(() -> redis.dump().contains(far.address() + ": 100 % of its quick"));
        }
      }
    }
  }

  /** The turns send each large read to the same replica. */
  @Test
  void largeRepliesAvoidNoReplica() throws Exception {
    stage.master.command("SETRANGE", "large", Integer.toString(24 << 20), "end");
    stage.syncReplicas();
    try (RedisFailoverClient redis = following(ReadFrom.REPLICA_PREFERRED)) {
      read(1, 0, () -> List.of("large", "small").forEach(redis::get));

      assertNoneIsAvoided(SEVERAL_WINDOWS);
    }
  }

  /** The key sends each large read to the same replica, where the quick reads wait behind it. */
  @Test
  void theReadsBehindALargeReplyAvoidNoReplica() throws Exception {
    String fill = "for i = ARGV[1], ARGV[1] + 9999 do redis.call('hset', 'large', i, i) end";
    for (int first = 0; first < 200_000; first += 10_000) {
      stage.master.command("EVAL", fill, "0", Integer.toString(first));
    }
    stage.syncReplicas();
    try (RedisFailoverClient redis = following(ReadFrom.REPLICA_PREFERRED)) {
      read(1, 0, () -> redis.hgetAll("large"));
      read(4, 20, () -> redis.get("key"));

      // The shares can differ, because reads also pass over a replica while it fails a probe.
      assertNoneIsSlow(SEVERAL_WINDOWS);
    }
  }

  @Test
  void largeRepliesThatOnlyWaitForASlowReplicaDoNotExcuseIt() {
    stage.master.command("SETRANGE", "large", "100000", "end");
    stage.syncReplicas();
    try (RedisFailoverClient redis = following(ReadFrom.REPLICA_PREFERRED)) {
      read(64, 40, () -> redis.get(ThreadLocalRandom.current().nextInt(20) == 0 ? "large" : "key"));
      stage.two.slow(Duration.ofMillis(100));

      awaitSlow(redis, stage.two);
    }
  }

  @Test
  void aThreadThatAlternatesKindsOfReadsFindsTheSlowReplica() {
    try (RedisFailoverClient redis = following(ReadFrom.REPLICA_PREFERRED)) {
      read(
          1,
          0,
          () -> {
            redis.get("key");
            redis.lrange("list", 0, -1);
          });
      stage.two.slow(BUSY);

      awaitSlow(redis, stage.two);
    }
  }

  @Test
  void saturationAvoidsNoReplica() throws Exception {
    try (RedisFailoverClient redis = following(ReadFrom.REPLICA_PREFERRED)) {
      read(200, 0, () -> redis.get("key"));

      assertNoneIsAvoided(Duration.ofMinutes(1));
    }
  }

  private void assertNoneIsAvoided(Duration time) throws Exception {
    assertNoneIsSlow(time);
    assertThat((double) stage.two.calls("get") / stage.one.calls("get")).isBetween(0.9, 1.1);
  }

  private void assertNoneIsSlow(Duration time) throws Exception {
    await()
        .during(time)
        .atMost(time.plus(Waits.DEFAULT))
        .failFast(() -> assertThat(log.with(WARNING)).isEmpty())
        .until(() -> true);
    stopReading();
    assertThat(stage.one.calls("get")).isGreaterThan(20);
  }

  /** Strong reads avoid a slow replica by the reply times of its offset queries instead. */
  private RedisFailoverClient following(ReadFrom policy) {
    return stage.client(b -> b.consistency(Consistency.FOLLOWING).readFrom(policy));
  }

  private void read(int threads, int pauseMillis, Runnable call) {
    for (int i = 0; i < threads; i++) {
      readers.add(
          stage.callers.submit(
              () -> {
                while (reading) {
                  call.run();
                  LockSupport.parkNanos(pauseMillis * 1_000_000L);
                }
              }));
    }
  }

  private void stopReading() throws Exception {
    reading = false;
    for (Future<?> reader : readers) {
      Waits.resultOf(reader);
    }
  }

  private void awaitSlow(RedisFailoverClient redis, RedisNode replica) {
    await().until(() -> !log.with(replica.address() + WARNING).isEmpty());
    assertThat(redis.dump()).contains("== Slow replicas\n  " + replica.address() + ": ");
  }

  /** Returns the percentage of 100 reads that the second replica has served. */
  private long shareOfTwo(String command, IntConsumer read) {
    IntStream.range(0, 100).forEach(read);
    return stage.two.calls(command);
  }

  private static void pipelined(RedisFailoverClient redis) {
    try (AbstractPipeline pipeline = redis.pipelined()) {
      pipeline.llen("list");
    }
  }
}
