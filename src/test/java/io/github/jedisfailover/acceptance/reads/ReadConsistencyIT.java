package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.FailoverPipeline;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.OptionalCache;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Waits;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.csc.CacheConfig;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import redis.clients.jedis.params.SortingParams;

/**
 * Checks read consistency while the replicas answer reads but apply no writes. A client that writes
 * meanwhile needs {@code async}.
 */
class ReadConsistencyIT {
  private static final String SLOW_GET =
      """
      -- In Redis 8, TIME stands still during a script.
      local hasClock, clock = pcall(function() return os.clock end)
      local function now()
        if hasClock then return clock() * 1000000 end
        local t = redis.call('TIME') return t[1] * 1000000 + t[2] end
      local start = now()
      while now() - start < 700000 do end
      return redis.call('GET', KEYS[1])
      """;

  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  /** Lets the client prove that the replicas are current, and then stops their replication. */
  private void lagAfterReads(RedisFailoverClient redis, String key) {
    stage.syncReplicas();
    for (int i = 0; i < 50; i++) {
      OptionalCache.bypass(redis).exists(key);
    }
    stage.one.command("CLIENT", "PAUSE", "600000", "WRITE");
    stage.two.command("CLIENT", "PAUSE", "600000", "WRITE");
  }

  private <T> T onAnotherThread(Callable<T> read) throws Exception {
    FutureTask<T> task = new FutureTask<>(read);
    new Thread(task).start();
    return Waits.resultOf(task);
  }

  @Test
  void everyThreadObservesAWriteWithoutKeys() throws Exception {
    try (RedisFailoverClient redis = stage.client(b -> b.durability(Durability.ASYNC))) {
      redis.set("cached", "old");
      lagAfterReads(redis, "cached");
      OptionalCache.load(() -> redis.get("cached"));

      redis.flushDB();

      assertThat(onAnotherThread(() -> redis.get("cached"))).isNull();
    }
  }

  @Test
  void aSortObservesTheKeysThatItDoesNotName() throws Exception {
    assumeRedis7();
    try (RedisFailoverClient redis = stage.client(b -> b.durability(Durability.ASYNC))) {
      redis.rpush("ids", "1");
      redis.set("name:1", "old");
      lagAfterReads(redis, "ids");

      SortingParams names = new SortingParams().get("name:*");
      OptionalCache.load(() -> redis.sortReadonly("ids", names));
      redis.set("name:1", "new");
      assertThat(onAnotherThread(() -> redis.sortReadonly("ids", names))).containsExactly("new");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "MONOTONIC, view",
    "MONOTONIC, transaction",
    "MONOTONIC, pipeline",
    "FOLLOWING, transaction",
    "STRONG, transaction"
  })
  void aReadAtTheMasterIsNotFollowedByAnOlderOne(Consistency consistency, String way) {
    stage.master.command("SET", "order", "open");
    try (RedisFailoverClient redis = stage.client(b -> b.consistency(consistency))) {
      for (int i = 0; i < 50; i++) {
        readAtMaster(redis, way); // The first calls use the pool, and later ones are multiplexed.
      }
      lagAfterReads(redis, "order");
      OptionalCache.load(() -> redis.get("order"));
      stage.master.command("SET", "order", "paid");

      assertThat(readAtMaster(redis, way)).isEqualTo("paid");

      assertThat(redis.get("order")).isEqualTo("paid");
    }
  }

  @Test
  void aCachedReadIsNotFollowedByAnOlderUncachedOne() {
    stage.master.command("SET", "order", "open");
    try (RedisFailoverClient redis =
        stage.client(b -> b.cacheConfig(CacheConfig.builder().build()))) {
      await()
          .until(() -> redis.get("warm") == null && redis.getCache().getStats().getHitCount() > 0);
      stage.syncReplicas();
      FaultStage.awaitStrongReads(redis.uncached(), stage.one, stage.two);
      stage.one.command("CLIENT", "PAUSE", "600000", "WRITE");
      stage.two.command("CLIENT", "PAUSE", "600000", "WRITE");
      stage.master.command("SET", "order", "paid");

      assertThat(redis.get("order")).isEqualTo("paid");

      assertThat(redis.uncached().get("order")).isEqualTo("paid");
    }
  }

  private static Object readAtMaster(RedisFailoverClient redis, String way) {
    if (way.equals("view")) {
      return redis.reading(ReadFrom.MASTER).get("order");
    } else if (way.equals("pipeline")) {
      try (FailoverPipeline pipeline = redis.reading(ReadFrom.MASTER).pipelined()) {
        pipeline.get("order");
        return pipeline.syncAndReturnAll().get(0);
      }
    }
    try (AbstractTransaction transaction = redis.multi()) {
      transaction.get("order");
      return transaction.exec().get(0);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"OFF", "ALL"})
  void aSlowReadRunsOnceAndMakesNoReadStale(SharedConnections shared) throws Exception {
    assumeRedis7();
    try (RedisFailoverClient redis =
        stage.client(b -> b.durability(Durability.ASYNC).sharedConnections(shared))) {
      redis.set("order", "open");
      lagAfterReads(redis, "order");
      OptionalCache.load(() -> redis.get("order"));
      redis.set("order", "paid");

      Future<Object> slow =
          stage.callers.submit(() -> redis.evalReadonly(SLOW_GET, List.of("order"), List.of()));
      while (!slow.isDone()) {
        assertThat(redis.get("order")).isEqualTo("paid");
      }

      assertThat(slow.get()).isEqualTo("paid");
      assertThat(
              stage.master.calls("eval_ro")
                  + stage.one.calls("eval_ro")
                  + stage.two.calls("eval_ro"))
          .isEqualTo(1);
    }
  }

  @Test
  void aReadThatMayBeSlowDoesNotWaitForAFrozenMaster() throws Exception {
    try (RedisFailoverClient redis = stage.client()) {
      redis.hset("user", "name", "old");
      stage.syncReplicas();
      stage.master.freeze();

      // The socket timeout outlasts this wait.
      assertThat(Waits.resultOf(stage.callers.submit(() -> redis.hgetAll("user"))))
          .containsEntry("name", "old");
    }
  }

  @Test
  void aReadThatOnlyTheMasterPermitsGoesThere() {
    for (RedisNode node : List.of(stage.master, stage.one, stage.two)) {
      node.command("ACL", "SETUSER", "app", "on", ">pw", "~orders:*", "+@all", "-scan");
    }
    stage.master.command("ACL", "SETUSER", "app", "~prices:*", "+scan");
    stage.master.command("SET", "prices:tea", "3");
    JedisClientConfig login = DefaultJedisClientConfig.builder().user("app").password("pw").build();
    try (LogLines log = LogLines.from(Level.WARN);
        RedisFailoverClient redis = stage.client(b -> b.clientConfig(login));
        FailoverPipeline pipeline = redis.pipelined()) {
      assertThat(redis.get("prices:tea")).isEqualTo("3");
      pipeline.get("prices:tea");
      assertThat(pipeline.syncAndReturnAll()).containsExactly("3");
      assertThat(redis.scanIteration(10, "*").collect(new ArrayList<>()))
          .containsExactly("prices:tea");

      assertThatThrownBy(() -> redis.get("secret")).isInstanceOf(JedisAccessControlException.class);
      assertThatThrownBy(() -> OptionalCache.bypass(redis, ReadFrom.REPLICA).get("prices:tea"))
          .isInstanceOf(JedisAccessControlException.class);
      assertThat(log.with("NOPERM")).hasSize(1);
    }
  }

  private void assumeRedis7() {
    String version = stage.master.info("server").get("redis_version");
    assumeFalse(version.startsWith("6."), "read-only variants need Redis 7.0");
  }
}
