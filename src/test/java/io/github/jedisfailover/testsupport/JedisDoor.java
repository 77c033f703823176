package io.github.jedisfailover.testsupport;

import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.params.SetParams;

/**
 * The adapter for any {@link UnifiedJedis}.
 *
 * @param redis the client
 * @param piped whether {@code GET} and {@code SET} are sent in pipelines
 */
public record JedisDoor(UnifiedJedis redis, boolean piped) implements Door {
  @Override
  public void set(String key, String value) {
    if (piped) {
      try (AbstractPipeline pipeline = redis.pipelined()) {
        pipeline.set(key, value);
      }
    } else {
      redis.set(key, value);
    }
  }

  @Override
  public String get(String key) {
    if (!piped) {
      return redis.get(key);
    }
    try (AbstractPipeline pipeline = redis.pipelined()) {
      Response<String> value = pipeline.get(key);
      pipeline.sync();
      return value.get();
    }
  }

  @Override
  public void push(String queue, String job) {
    redis.lpush(queue, job);
  }

  @Override
  public String pop(String queue) {
    return redis.rpop(queue);
  }

  @Override
  public boolean take(String lock) {
    return redis.set(lock, "taken", SetParams.setParams().nx().px(60_000)) != null;
  }

  @Override
  public void delete(String key) {
    redis.del(key);
  }

  @Override
  public boolean countDown(String key) {
    try (AbstractTransaction transaction = redis.transaction(false)) {
      transaction.watch(key);
      int now = Integer.parseInt(get(key)); // Jedis' documentation also reads through the client.
      transaction.multi();
      transaction.set(key, "" + (now - 1));
      return transaction.exec() != null;
    }
  }
}
