package io.github.jedisfailover.acceptance.reads;

import java.util.ArrayList;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;

/**
 * The ways to read the string {@code cart}, each of which takes its own path through the client.
 */
enum ReadKind {
  QUICK,
  VARIABLE,
  PIPELINE,
  ITERATION,
  SCAN,
  TRANSACTION;

  /** Returns whether the read has found the key. */
  boolean finds(UnifiedJedis redis) {
    return switch (this) {
      case QUICK -> redis.get("cart") != null;
      case VARIABLE -> redis.bitcount("cart") > 0;
      case PIPELINE -> {
        try (AbstractPipeline pipeline = redis.pipelined()) {
          Response<Boolean> found = pipeline.exists("cart");
          pipeline.sync();
          yield found.get();
        }
      }
      case ITERATION ->
          redis.scanIteration(100, "cart").collect(new ArrayList<>()).contains("cart");
      case SCAN -> redis.scan("0").getResult().contains("cart");
      case TRANSACTION -> {
        try (AbstractTransaction transaction = redis.multi()) {
          Response<Boolean> found = transaction.exists("cart");
          transaction.exec();
          yield found.get();
        }
      }
    };
  }
}
