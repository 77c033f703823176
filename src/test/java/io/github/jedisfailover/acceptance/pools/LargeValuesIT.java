package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.testsupport.SharedCounts;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.params.SetParams;

/** Large values leave the shared connection, and other keys stay on it. */
class LargeValuesIT {
  private static final String PAGE = "x".repeat(40_000);

  private final FaultStage stage = new FaultStage();
  private final SharedCounts counts = new SharedCounts();
  private final RedisFailoverClient redis =
      stage.client(b -> b.readFrom(ReadFrom.MASTER).metrics(counts));

  @AfterEach
  void close() {
    redis.close();
    stage.close();
  }

  /** In its first second, a pool checks each connection that was idle. */
  private void awaitSharing() {
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(20))
        .during(Duration.ofSeconds(2))
        .until(() -> counts.shares(() -> redis.incr("warm")));
  }

  @Test
  void manyLargeValuesLeaveOtherKeysMultiplexed() {
    String value = "x".repeat(33_000);
    stage.source.say(stage.master); // The replicas would only cost time.
    stage.one.kill();
    stage.two.kill();
    IntStream.range(0, 6_000)
        .forEach(i -> redis.set("page:" + i, value, SetParams.setParams().px(1)));
    awaitSharing();

    for (int i = 0; i < 100; i++) {
      String key = "visits:" + i;
      counts.repeatUntilShared(() -> redis.incr(key));
    }
    assertThat(counts.shares(() -> IntStream.range(0, 6_000).forEach(i -> redis.get("page:" + i))))
        .isFalse();
  }

  @Test
  void aLargeMgetUsesThePoolAndItsSmallKeysStayMultiplexed() {
    String[] keys = IntStream.range(0, 100).mapToObj(i -> "k" + i).toArray(String[]::new);
    for (String key : keys) {
      redis.set(key, "x".repeat(500));
    }
    awaitSharing();

    redis.mget(keys);

    counts.repeatUntilShared(() -> redis.get("k0"));
    counts.repeatUntilShared(() -> redis.mget("k0", "k1"));
    assertThat(counts.shares(() -> redis.mget(keys))).isFalse();
    counts.repeatUntilShared(() -> redis.del(keys));
  }

  @Test
  void aLargeReplyIsRememberedAlsoWhileTheSharedConnectionIsClosed() {
    stage.master.command("HSET", "foreign", "field", PAGE);
    assertThat(counts.shares(() -> redis.hgetAll("foreign"))).isFalse();

    counts.repeatUntilShared(() -> redis.hgetAll("none"));

    assertThat(counts.shares(() -> redis.hgetAll("foreign"))).isFalse();
  }
}
