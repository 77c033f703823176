package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.OptionalCache;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.testing.RedisNode;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.csc.CacheConfig;

/**
 * Another client writes, so the reading thread learns of new data only through its own reads. One
 * replica has stopped replicating.
 */
class MonotonicReadsIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  private List<String> reads(UnifiedJedis redis) {
    stage.master.command("SET", "n", "1");
    stage.syncReplicas();
    IntStream.range(0, 10).forEach(i -> redis.get("n")); // This connects to both replicas.
    stage.two.command("REPLICAOF", "127.0.0.1", "1");
    stage.master.command("SET", "n", "2");
    await().until(() -> "2".equals(value(stage.one)));
    return IntStream.range(0, 20).mapToObj(i -> redis.get("n")).toList();
  }

  private static String value(RedisNode node) {
    return "" + node.command("GET", "n");
  }

  @Test
  void defaultReadsNeverReturnAnOlderValueThanBefore() {
    try (RedisFailoverClient redis = stage.client()) {
      assertThat(reads(OptionalCache.bypass(redis))).containsOnly("2");
    }
  }

  @Test
  void followingReadsMayReturnAnOlderValueThanBefore() {
    try (RedisFailoverClient redis = stage.client(b -> b.consistency(Consistency.FOLLOWING))) {
      assertThat(reads(OptionalCache.bypass(redis))).containsSubsequence("2", "1");
    }
  }

  @Test
  void monotonicReadsNeverReturnAnOlderValueThanBefore() {
    try (RedisFailoverClient redis = stage.client(b -> b.consistency(Consistency.MONOTONIC))) {
      assertThat(reads(redis)).isSorted();
      OptionalCache.assertUsed(redis.getCache());
    }
  }

  /** The cache loads from the master, so it can be ahead of every replica. */
  @Test
  void aReadAtANodeIsNotOlderThanOneFromTheCache() {
    try (RedisFailoverClient redis =
        stage.client(
            b -> b.consistency(Consistency.MONOTONIC).cacheConfig(CacheConfig.builder().build()))) {
      stage.master.command("SET", "n", "1");
      stage.syncReplicas();
      stage.one.command("CLIENT", "PAUSE", "600000", "WRITE");
      stage.two.command("CLIENT", "PAUSE", "600000", "WRITE");
      stage.master.command("SET", "n", "2");
      await().pollInSameThread().until(() -> redis.get("n"), "2"::equals);

      assertThat(redis.uncached().get("n")).isEqualTo("2");
    }
  }
}
