package io.github.jedisfailover.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.util.Pool;

/** The calls that {@link PoolSpeed} measures. They use random keys, and check each reply. */
final class PoolWorkload {
  private static final int PIPELINE_SIZE = 20;
  private static final String VALUE = "v".repeat(100);
  private static final List<String> KEYS =
      IntStream.range(0, 10_000).mapToObj(i -> "key:" + i).toList();

  private PoolWorkload() {}

  /** Writes all keys. */
  static void prepare(Jedis master) {
    try (AbstractPipeline pipeline = master.pipelined()) {
      KEYS.forEach(key -> pipeline.set(key, VALUE));
    }
  }

  static void get(Pool<Jedis> pool) {
    try (Jedis jedis = pool.getResource()) {
      check(VALUE, jedis.get(randomKey()));
    }
  }

  static void set(Pool<Jedis> pool) {
    try (Jedis jedis = pool.getResource()) {
      check("OK", jedis.set(randomKey(), VALUE));
    }
  }

  static void pipeline(Pool<Jedis> pool) {
    try (Jedis jedis = pool.getResource();
        AbstractPipeline pipeline = jedis.pipelined()) {
      setAndSync(pipeline);
    }
  }

  static void clientPipeline(UnifiedJedis client) {
    try (AbstractPipeline pipeline = client.pipelined()) {
      setAndSync(pipeline);
    }
  }

  private static void setAndSync(AbstractPipeline pipeline) {
    List<Response<String>> replies = new ArrayList<>(PIPELINE_SIZE);
    for (int i = 0; i < PIPELINE_SIZE; i++) {
      replies.add(pipeline.set(randomKey(), VALUE));
    }
    pipeline.sync();
    for (Response<String> reply : replies) {
      check("OK", reply.get());
    }
  }

  private static String randomKey() {
    return KEYS.get(ThreadLocalRandom.current().nextInt(KEYS.size()));
  }

  private static void check(String expected, String reply) {
    if (!expected.equals(reply)) {
      throw new IllegalStateException("Expected " + expected + ", but the reply was " + reply);
    }
  }
}
