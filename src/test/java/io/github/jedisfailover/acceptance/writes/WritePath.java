package io.github.jedisfailover.acceptance.writes;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.internal.base.jedis.JedisOverClient;
import io.github.jedisfailover.internal.base.jedis.SpringCalls;
import io.github.jedisfailover.testsupport.SharedCounts;
import java.util.function.ToLongFunction;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.util.Pool;

/** The ways in which a write reaches its socket. Each appends one element to a list. */
public enum WritePath {
  POOLED,
  /** The next four have no shared connections either, like large pipelines and transactions. */
  POOLED_PIPELINE,
  POOLED_MULTI,
  POOLED_TRANSACT,
  POOLED_DEFERRED_MULTI,
  MULTIPLEXED,
  PIPELINE,
  MULTI,
  TRANSACT,
  /** Spring's transaction, which sends nothing before {@code exec()}. */
  DEFERRED_MULTI,
  /** A {@code Jedis} that is borrowed from a {@link JedisFailoverPool}. */
  BORROWED_JEDIS,
  /** Jedis' own pipeline, of a {@link RedisClient}. */
  JEDIS_PIPELINE,
  JEDIS_TRANSACTION,
  /** A {@code Jedis} of {@code asPool()} that is borrowed for one call, as in the next two. */
  AS_POOL_COMMAND,
  AS_POOL_PIPELINE,
  AS_POOL_MULTI,
  /** A {@code Jedis} of {@code asPool()} that has also sent the earlier writes. */
  AS_POOL_KEPT,
  /** A {@code Jedis} of {@code asPool()} whose name binds it to a connection. */
  AS_POOL_BOUND,
  /** The pipeline of Spring Boot 3.5 and 4.0. The next three differ in the client below it. */
  BOOT_CLIENT,
  BOOT_VIEW,
  BOOT_SESSION,
  BOOT_REDIS_CLIENT;

  /**
   * Offsets prove that a write is lost only if it is longer than the successor's other new bytes,
   * such as the {@code REPLCONF GETACK} of an earlier {@code WAIT}.
   */
  private static final String ELEMENT = "x".repeat(200);

  boolean isTransaction() {
    return name().contains("MULTI") && this != MULTIPLEXED || name().contains("TRANSACT");
  }

  private boolean sharesNothing() {
    return name().startsWith("POOLED");
  }

  boolean isMultiplexed() {
    return !sharesNothing() && this != AS_POOL_BOUND;
  }

  /** Opens a client, and returns a function that appends to a key and returns the reply. */
  ToLongFunction<String> open(WriteStage stage, Durability durability, SharedCounts counts) {
    if (this == BORROWED_JEDIS) {
      JedisFailoverPool pool = stage.pool(durability, builder -> builder.metrics(counts));
      return key -> borrowed(pool, jedis -> jedis.rpush(key, ELEMENT));
    }
    SharedConnections sharing = sharesNothing() ? SharedConnections.OFF : SharedConnections.ALL;
    RedisFailoverClient client =
        stage.client(durability, builder -> builder.sharedConnections(sharing).metrics(counts));
    if (this == AS_POOL_KEPT) {
      Jedis kept = client.asPool().getResource();
      return key -> kept.rpush(key, ELEMENT);
    }
    return key -> append(client, key);
  }

  public long append(RedisFailoverClient client, String key) {
    return switch (this) {
      case POOLED, MULTIPLEXED -> client.rpush(key, ELEMENT);
      case PIPELINE, POOLED_PIPELINE -> pipelined(client.pipelined(), key);
      case MULTI, POOLED_MULTI -> committed(client.multi(), key);
      case TRANSACT, POOLED_TRANSACT ->
          client.transact(transaction -> transaction.rpush(key, ELEMENT));
      case DEFERRED_MULTI, POOLED_DEFERRED_MULTI ->
          committed(SpringCalls.MULTI.marked(client::multi), key);
      case JEDIS_PIPELINE -> pipelined(client.as(RedisClient.class).pipelined(), key);
      case JEDIS_TRANSACTION -> committed(client.as(RedisClient.class).multi(), key);
      case AS_POOL_COMMAND -> borrowed(client.asPool(), jedis -> jedis.rpush(key, ELEMENT));
      case AS_POOL_PIPELINE ->
          borrowed(client.asPool(), jedis -> pipelined(jedis.pipelined(), key));
      case AS_POOL_MULTI -> borrowed(client.asPool(), jedis -> committed(jedis.multi(), key));
      case AS_POOL_BOUND -> borrowed(client.asPool(), jedis -> named(jedis).rpush(key, ELEMENT));
      case BOOT_CLIENT -> pipelinedByBoot(client, key);
      case BOOT_VIEW -> pipelinedByBoot(client.reading(ReadFrom.MASTER), key);
      case BOOT_SESSION -> pipelinedByBoot(client.session(), key);
      case BOOT_REDIS_CLIENT -> pipelinedByBoot(client.as(RedisClient.class), key);
      case BORROWED_JEDIS, AS_POOL_KEPT -> throw new IllegalStateException(this + " needs open()");
    };
  }

  private static long borrowed(Pool<Jedis> pool, ToLongFunction<Jedis> call) {
    try (Jedis jedis = pool.getResource()) {
      return call.applyAsLong(jedis);
    }
  }

  private static Jedis named(Jedis jedis) {
    jedis.clientSetname("bound");
    return jedis;
  }

  private static long pipelined(AbstractPipeline pipeline, String key) {
    try (pipeline) {
      Response<Long> length = pipeline.rpush(key, ELEMENT);
      pipeline.sync();
      return length.get();
    }
  }

  private static long pipelinedByBoot(UnifiedJedis client, String key) {
    try (Jedis jedis = new JedisOverClient(client)) {
      return pipelined(jedis.pipelined(), key);
    }
  }

  private static long committed(AbstractTransaction transaction, String key) {
    try (transaction) {
      Response<Long> length = transaction.rpush(key, ELEMENT);
      transaction.exec();
      return length.get();
    }
  }
}
