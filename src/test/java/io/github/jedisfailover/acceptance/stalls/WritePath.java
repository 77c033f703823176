package io.github.jedisfailover.acceptance.stalls;

import io.github.jedisfailover.RoutedJedis;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Response;

/** The ways in which a client sends a write. Each increments a key and returns its value. */
enum WritePath {
  COMMAND,
  SCRIPT,
  SHARED_COMMAND,
  SHARED_SCRIPT,
  PIPELINE,
  TRANSACTION,
  TRANSACT;

  boolean isShared() {
    return this == SHARED_COMMAND || this == SHARED_SCRIPT;
  }

  /** A transaction sends {@code EXEC} in a second round trip, so it meets a stall before that. */
  boolean isTransaction() {
    return this == TRANSACTION || this == TRANSACT;
  }

  long increment(RoutedJedis redis, String key) {
    return switch (this) {
      case COMMAND, SHARED_COMMAND -> redis.incr(key);
      case SCRIPT, SHARED_SCRIPT -> (Long) redis.eval("return redis.call('incr', KEYS[1])", 1, key);
      case PIPELINE -> inPipeline(redis, key);
      case TRANSACTION -> inTransaction(redis, key);
      case TRANSACT -> redis.<Long>transact(transaction -> transaction.incr(key));
    };
  }

  private static long inPipeline(RoutedJedis redis, String key) {
    try (AbstractPipeline pipeline = redis.pipelined()) {
      pipeline.incrBy(key, 2);
      Response<Long> count = pipeline.decr(key);
      pipeline.sync();
      return count.get();
    }
  }

  private static long inTransaction(RoutedJedis redis, String key) {
    try (AbstractTransaction transaction = redis.multi()) {
      Response<Long> count = transaction.incr(key);
      transaction.exec();
      return count.get();
    }
  }
}
