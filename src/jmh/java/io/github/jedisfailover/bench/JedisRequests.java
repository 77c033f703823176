package io.github.jedisfailover.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.data.redis.core.script.RedisScript;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.commands.JedisCommands;
import redis.clients.jedis.util.Pool;

/** Sends each {@link Workload} of plain commands through the types of Jedis. */
final class JedisRequests {

  private static final String DIGEST = RedisScript.of(Workload.SCRIPT_TEXT, Long.class).getSha1();

  private JedisRequests() {}

  static Runnable of(UnifiedJedis client, Workload workload, Values values) {
    client.scriptLoad(Workload.SCRIPT_TEXT);
    return () -> request(client, client::pipelined, client::multi, workload, values);
  }

  /** Each request borrows an object. */
  static Runnable of(Pool<Jedis> pool, Workload workload, Values values) {
    try (Jedis jedis = pool.getResource()) {
      jedis.scriptLoad(Workload.SCRIPT_TEXT);
    }
    return () -> {
      try (Jedis jedis = pool.getResource()) {
        request(jedis, jedis::pipelined, jedis::multi, workload, values);
      }
    };
  }

  private static void request(
      JedisCommands commands,
      Supplier<AbstractPipeline> pipelines,
      Supplier<AbstractTransaction> transactions,
      Workload workload,
      Values values) {
    String key = values.anyKey();
    workload.check(
        switch (workload) {
          case READ -> values.value().equals(commands.get(key));
          case WRITE -> "OK".equals(commands.set(key, values.value()));
          case SCRIPT ->
              commands.evalsha(DIGEST, List.of(key, Values.counterOf(key)), List.of(values.value()))
                  instanceof Long;
          case PIPELINE -> pipeline(pipelines, values);
          case TRANSACTION -> transaction(transactions, key, values);
          default -> throw new IllegalArgumentException(workload + " needs Spring");
        });
  }

  private static boolean pipeline(Supplier<AbstractPipeline> pipelines, Values values) {
    try (AbstractPipeline pipeline = pipelines.get()) {
      List<Response<String>> replies = new ArrayList<>();
      for (int i = 0; i < Workload.PIPELINED; i++) {
        replies.add(
            i % Workload.ONE_WRITE_IN == 0
                ? pipeline.set(values.anyKey(), values.value())
                : pipeline.get(values.anyKey()));
      }
      pipeline.sync();
      replies.forEach(Response::get); // Spring decodes every reply too.
      return values.value().equals(replies.get(Workload.PIPELINED - 1).get());
    }
  }

  private static boolean transaction(
      Supplier<AbstractTransaction> transactions, String key, Values values) {
    try (AbstractTransaction transaction = transactions.get()) {
      transaction.set(key, values.value());
      transaction.incr(Values.counterOf(key));
      return transaction.exec().get(1) instanceof Long;
    }
  }
}
