package io.github.jedisfailover.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.testing.ReplicatedRedis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;

/** A planned switchover fails no call and applies none twice, also in large pipelines. */
class SwitchoverAtEachDurabilityIT {
  private static final int SWITCHOVERS = Integer.getInteger("rounds", 4);
  private static final int JOBS = 100;
  private static final String JOB = "x".repeat(4_000);

  @ParameterizedTest
  @EnumSource
  void noCallFails(Durability durability) {
    try (ReplicatedRedis group =
            ReplicatedRedis.builder().copies(1).downAfter(Duration.ofSeconds(10)).start();
        RedisFailoverClient redis = group.clientBuilder().durability(durability).build();
        RedisFailover failover =
            RedisFailover.builder()
                .masterName(group.masterName())
                .nodes(group.group().addresses())
                .monitor(group.monitors().get(0).monitor())
                .durability(durability)
                .build()) {
      List<Consumer<String>> calls =
          List.of(
              key -> pipeline(redis, key),
              key -> pipeline(failover.redisClient(), key),
              key -> expect(1, redis.incr(key)),
              key -> expect(1, redis.transact(t -> t.incr(key))));
      Workload load =
          Workload.start(
              "calls",
              calls.size(),
              (thread, turn) -> {
                String key = thread + ":" + turn;
                calls.get(thread).accept(key);
                redis.del(key);
              });
      try (load) {
        for (int i = 0; i < SWITCHOVERS; i++) {
          load.awaitMore(100);
          group.switchover();
          group.awaitAllWell();
        }
        load.awaitMore(100);
      }

      assertThat(load.failures()).isEmpty();
      assertThat(load.unknown()).isZero();
    }
  }

  private static void pipeline(UnifiedJedis redis, String key) {
    List<Response<Long>> lengths = new ArrayList<>();
    try (AbstractPipeline pipeline = redis.pipelined()) {
      for (int i = 0; i < JOBS; i++) {
        lengths.add(pipeline.rpush(key, JOB));
      }
      pipeline.publish("jobs", key);
    }
    for (int i = 0; i < JOBS; i++) {
      expect(i + 1, lengths.get(i).get());
    }
  }

  /** The workload records exceptions, but not assertion errors. */
  private static void expect(long expected, long actual) {
    if (actual != expected) {
      throw new IllegalStateException("expected " + expected + ", but the reply was " + actual);
    }
  }
}
