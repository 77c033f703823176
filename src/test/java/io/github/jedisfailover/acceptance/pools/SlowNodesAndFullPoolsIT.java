package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.exceptions.PoolExhaustedException;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.exceptions.JedisException;

/** Checks calls to nodes that are slow or whose connection pools are exhausted. */
class SlowNodesAndFullPoolsIT {
  private static final String LARGE = "x".repeat(10_000); // It is never multiplexed.

  private static final String HALF_A_SECOND =
      """
      local start = redis.call('TIME')
      local now
      repeat now = redis.call('TIME')
      until (now[1] - start[1]) * 1000000 + now[2] - start[2] > 500000
      """;

  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  private RedisFailoverClient impatient(Consumer<RedisFailoverClient.Builder> more) {
    DefaultJedisClientConfig config =
        DefaultJedisClientConfig.builder().socketTimeoutMillis(200).build();
    RedisFailoverClient redis =
        stage.client(
            b -> {
              b.clientConfig(config);
              more.accept(b);
            });
    redis.set("key", "value");
    stage.syncReplicas();
    redis.get("key"); // After this read, the replicas are known to have caught up.
    return redis;
  }

  private long runs() {
    return stage.one.calls("eval_ro") + stage.two.calls("eval_ro");
  }

  @Test
  @NeedsRedis7("EVAL_RO")
  void aSlowReadRunsAtMostTwiceAndNeverOnTheMaster() {
    try (RedisFailoverClient redis = impatient(b -> {})) {
      assertThatThrownBy(() -> redis.evalReadonly(HALF_A_SECOND, List.of("key"), List.of()))
          .isInstanceOf(JedisException.class)
          .hasMessageContaining("the read timed out");
      await().ignoreExceptions().until(() -> runs() > 0); // Redis counts a script when it finishes.
      redis.set("other", "value");
      assertThat(runs()).isLessThanOrEqualTo(2);
      assertThat(stage.master.calls("eval_ro")).isZero();
    }
  }

  /** There are more reads than connections to the replicas. */
  @Test
  @NeedsRedis7("EVAL_RO")
  void manySlowReadsDoNotFallBackToTheMaster() throws Exception {
    ConnectionPoolConfig pool = new ConnectionPoolConfig();
    pool.setMaxTotal(2);
    Duration limit = Duration.ofSeconds(1);
    try (RedisFailoverClient redis = impatient(b -> b.poolConfig(pool).callTimeout(limit))) {
      List<Future<?>> reads = new ArrayList<>();
      for (int i = 0; i < 50; i++) {
        reads.add(
            stage.callers.submit(
                () ->
                    assertThatThrownBy(
                            () -> redis.evalReadonly(HALF_A_SECOND, List.of("key"), List.of()))
                        .isInstanceOf(JedisException.class)));
      }
      for (int i = 0; i < 20; i++) {
        redis.set("other", "value");
        assertThat(redis.get("key")).isEqualTo("value");
      }
      for (Future<?> read : reads) {
        Waits.resultOf(read);
      }
      assertThat(stage.master.calls("eval_ro")).isZero();
    }
    await().ignoreExceptions().until(() -> runs() > 0); // This waits for the abandoned scripts.
  }

  /** A cheap read cannot be the reason why the replicas are busy. */
  @Test
  void aCheapReadFallsBackToTheMaster() {
    try (RedisFailoverClient redis = impatient(b -> {})) {
      stage.one.freeze();
      stage.two.freeze();
      for (int i = 0; i < 5; i++) {
        assertThat(redis.get("key")).isEqualTo("value");
      }
      stage.one.thaw();
      stage.two.thaw();
    }
  }

  private static ConnectionPoolConfig single() {
    ConnectionPoolConfig pool = new ConnectionPoolConfig();
    pool.setMaxTotal(1);
    pool.setMaxWait(Duration.ofMillis(100));
    return pool;
  }

  @Test
  void aFullPoolOfAHealthyMasterIsReportedAsExhausted() {
    try (RedisFailoverClient redis = stage.client(b -> b.poolConfig(single()))) {
      try (AbstractTransaction open = redis.transaction(false)) {
        open.get("key");
        assertThatThrownBy(() -> redis.set("key", LARGE))
            .isInstanceOf(PoolExhaustedException.class)
            .hasMessageContaining("1 in use");
        assertThatThrownBy(() -> redis.transact(t -> t.set("key", LARGE)))
            .isInstanceOf(PoolExhaustedException.class);
        assertThatThrownBy(() -> redis.pipelined().set("key", "value").get())
            .isInstanceOf(IllegalStateException.class);
      }
      redis.set("key", LARGE);
      assertThat(stage.source.hints).isEmpty();
    }
  }

  /** The pool's only connection hangs on the frozen master. */
  @Test
  void maxWaitDoesNotLimitTheWaitForANewMaster() throws Exception {
    try (RedisFailoverClient redis = stage.client(b -> b.poolConfig(single()))) {
      redis.set("key", LARGE);
      stage.syncReplicas();
      stage.master.freeze();
      stage.callers.stayBlocked(stage.callers.submit(() -> redis.set("hangs", LARGE)));
      Future<String> write = stage.callers.submit(() -> redis.set("other", LARGE));
      await("the end of the pool's wait").until(() -> !stage.source.hints.isEmpty());
      assertThat(write.isDone()).isFalse();
      stage.switchToOne();
      assertThat(Waits.resultOf(write)).isEqualTo("OK");
      stage.master.thaw();
    }
  }
}
