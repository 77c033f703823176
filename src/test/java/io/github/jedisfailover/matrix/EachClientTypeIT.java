package io.github.jedisfailover.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.ReplicatedRedis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;

/**
 * Uses each client type that the Jedis release on the class path supports: at startup, after a
 * switchover and after the master is killed.
 */
class EachClientTypeIT {
  private static final List<String> JEDIS_CLIENT_TYPES =
      List.of("redis.clients.jedis.RedisClient", "redis.clients.jedis.JedisPooled");

  private static final String CACHED = "&cache.enabled=true";

  @Test
  void eachClientTypeWorksAfterASwitchoverAndAFailover() throws Exception {
    try (ReplicatedRedis redis = ReplicatedRedis.start()) {
      List<UnifiedJedis> clients = new ArrayList<>();
      clients.add(redis.client());
      clients.add(RedisFailoverClient.builder().uri(redis.uri() + CACHED).build());
      for (String name : JEDIS_CLIENT_TYPES) {
        if (isThere(name)) {
          Class<? extends UnifiedJedis> type = Class.forName(name).asSubclass(UnifiedJedis.class);
          clients.add(RedisFailover.builder().uri(redis.uri()).build().as(type));
          clients.add(
              RedisFailover.builder().uri(redis.uri() + "&sharedConnections=off").build().as(type));
          clients.add(RedisFailover.builder().uri(redis.uri() + CACHED).build().as(type));
        }
      }
      try (JedisFailoverPool pool = JedisFailoverPool.builder().uri(redis.uri()).build()) {
        useAll("start", clients, pool);
        redis.switchover();
        useAll("switchover", clients, pool);
        redis.awaitAllWell();
        redis.awaitMasterOtherThan(redis.killMaster());
        useAll("SIGKILL", clients, pool);
      }
      assertThat(clients)
          .filteredOn(client -> client.getCache() != null)
          .hasSize(1 + clients.size() / 3);
      clients.forEach(UnifiedJedis::close);
    }
  }

  private static boolean isThere(String name) {
    try {
      Class.forName(name);
      return true;
    } catch (ClassNotFoundException e) {
      return false;
    }
  }

  private static void useAll(String after, List<UnifiedJedis> clients, JedisFailoverPool pool)
      throws Exception {
    for (UnifiedJedis client : clients) {
      use(client, after);
    }
    try (Jedis jedis = pool.getResource()) {
      assertThat(jedis.set("jedis", after)).isEqualTo("OK");
      assertThat(jedis.get("jedis")).isEqualTo(after);
    }
  }

  private static void use(UnifiedJedis client, String after) throws Exception {
    String key = client.getClass().getSimpleName();
    assertThat(client.set(key, after)).isEqualTo("OK");
    assertThat(client.get(key)).isEqualTo(after);
    if (client.getCache() != null) {
      assertCached(client, key, after);
    }
    inPipeline(client, key);
    inTransaction(client, key);
    assertThat(client.rpush(key + ":jobs", after)).isEqualTo(1L);
    assertThat(client.blpop(2, key + ":jobs").get(1)).isEqualTo(after);
    subscribed(client, key + ":news", after);
  }

  private static void assertCached(UnifiedJedis client, String key, String value) {
    long hits = client.getCache().getStats().getHitCount();
    await()
        .atMost(Duration.ofSeconds(30))
        .pollInterval(Duration.ofMillis(5))
        .until(
            () ->
                value.equals(client.get(key)) && client.getCache().getStats().getHitCount() > hits);
  }

  /** Uses reflection because {@code pipelined()} had a different return type up to Jedis 7.0. */
  private static void inPipeline(UnifiedJedis client, String key) throws Exception {
    client.del(key + ":count");
    try (AbstractPipeline pipeline =
        (AbstractPipeline) client.getClass().getMethod("pipelined").invoke(client)) {
      Response<Long> first = pipeline.incr(key + ":count");
      Response<Long> second = pipeline.incr(key + ":count");
      pipeline.sync();
      assertThat(first.get()).isEqualTo(1L);
      assertThat(second.get()).isEqualTo(2L);
    }
  }

  private static void inTransaction(UnifiedJedis client, String key) {
    try (AbstractTransaction transaction = client.multi()) {
      transaction.incr(key + ":count");
      transaction.get(key + ":count");
      assertThat(transaction.exec()).isEqualTo(List.of(3L, "3"));
    }
  }

  private static void subscribed(UnifiedJedis client, String channel, String word)
      throws Exception {
    CompletableFuture<String> heard = new CompletableFuture<>();
    JedisPubSub listener =
        new JedisPubSub() {
          @Override
          public void onSubscribe(String name, int channels) {
            client.publish(channel, word);
          }

          @Override
          public void onMessage(String name, String message) {
            heard.complete(message);
            unsubscribe();
          }
        };
    Thread reader = new Thread(() -> client.subscribe(listener, channel));
    reader.setDaemon(true);
    reader.start();
    assertThat(heard.get(10, TimeUnit.SECONDS)).isEqualTo(word);
    reader.join(10_000);
    assertThat(reader.isAlive()).isEqualTo(false);
  }
}
