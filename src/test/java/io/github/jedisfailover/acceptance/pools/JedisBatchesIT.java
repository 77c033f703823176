package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.internal.base.jedis.JedisOverClient;
import io.github.jedisfailover.testsupport.Waits;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.UnifiedJedis;

/** Jedis' own pipelines and transactions, as a {@code RedisClient} and Spring open them. */
@SuppressWarnings("deprecation") // Applications can still send raw commands in this way.
class JedisBatchesIT {
  @AutoClose private final FaultStage stage = new FaultStage();

  private RedisClient redisClient(Map<String, ?> settings) {
    return stage.client(builder -> builder.settings(settings)).as(RedisClient.class);
  }

  private void requireReplicas(int count) {
    stage.master.command("CONFIG", "SET", "min-replicas-to-write", Integer.toString(count));
  }

  private long refusals() {
    String count = stage.master.info("errorstats").getOrDefault("errorstat_NOREPLICAS", "count=0");
    return Long.parseLong(count.substring("count=".length()));
  }

  private static List<Object> pipeline(RedisClient redis) {
    try (Pipeline pipeline = redis.pipelined()) {
      pipeline.exists("n");
      pipeline.incr("n");
      return pipeline.syncAndReturnAll();
    }
  }

  private static List<Object> transaction(RedisClient redis) {
    try (AbstractTransaction transaction = redis.multi()) {
      transaction.incr("n");
      return transaction.exec();
    }
  }

  @Test
  void theyWaitForTheEndOfARefusal() throws Exception {
    try (RedisClient redis = redisClient(Map.of())) {
      requireReplicas(5);
      Future<?> pipelined = stage.callers.submit(() -> pipeline(redis));
      Future<?> committed = stage.callers.submit(() -> transaction(redis));
      await()
          .failFast(() -> pipelined.isDone() || committed.isDone())
          .until(() -> refusals() >= 10);
      requireReplicas(0);
      Waits.resultOf(pipelined);
      Waits.resultOf(committed);
      assertThat(redis.get("n")).isEqualTo("2");
    }
  }

  @Test
  void aTransactionThatADemotedMasterRefusesIsRetried() {
    try (RedisClient redis = redisClient(Map.of())) {
      redis.del("n");
      stage.one.promote();
      stage.master.replicaOf(stage.one);
      stage.source.onHint(() -> stage.source.say(stage.one, stage.master));
      assertThat(transaction(redis)).containsExactly(1L);
      assertThat(stage.one.command("GET", "n")).isEqualTo("1");
    }
  }

  @Test
  void theirReadsStayAtTheMaster() {
    try (RedisClient redis = redisClient(Map.of("readFrom", "replica"));
        Pipeline pipeline = redis.pipelined();
        AbstractTransaction transaction = redis.transaction(false)) {
      pipeline.get("k");
      pipeline.sync();
      transaction.get("k");
      assertThat(stage.master.calls("get")).isEqualTo(2);
    }
  }

  @Test
  void springsObjectAlsoServesAClientOfJedisItself() {
    try (UnifiedJedis stock =
            RedisClient.create(stage.master.address().host(), stage.master.port());
        Jedis spring = new JedisOverClient(stock)) {
      Pipeline pipeline = spring.pipelined();
      pipeline.zadd("scores", 1.5, "ann");
      pipeline.zrangeWithScores("scores", 0, -1);
      assertThat(pipeline.syncAndReturnAll().get(1)).hasToString("[[ann,1.5]]");
      Transaction transaction = spring.multi();
      transaction.incr("n");
      assertThat(transaction.exec()).containsExactly(1L);
      spring.select(3);
      assertThat(spring.incr("n")).isEqualTo(1);
      spring.disconnect();
      assertThat(stock.exists("scores")).isTrue();
    }
  }
}
