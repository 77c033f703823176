package io.github.jedisfailover.acceptance.pools;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.testsupport.SharedCounts;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Response;

/** The ways in which a call obtains a connection to the master. */
@SuppressWarnings("deprecation") // Jedis 8 has deprecated JedisPool.
enum CallKind {
  COMMAND(redis -> redis.incr("n")),
  SHARED(redis -> redis.incr("n")),
  READ(redis -> redis.exists("n") ? 0L : 1L),
  PIPELINE(CallKind::pipeline),
  TRANSACTION(CallKind::transaction),
  POOL_OBJECT(CallKind::borrowed);

  /**
   * An open client.
   *
   * @param call returns 1 the first time that it succeeds
   * @param warmUp leaves four idle connections, whose last command is {@code GET}
   */
  record Client(LongSupplier call, Runnable warmUp, Runnable closer) implements AutoCloseable {
    @Override
    public void close() {
      closer.run();
    }
  }

  private final Function<RedisFailoverClient, Long> call;

  CallKind(Function<RedisFailoverClient, Long> call) {
    this.call = call;
  }

  Client open(FaultStage stage, JedisClientConfig connections, Map<String, String> settings) {
    Map<String, String> all = new HashMap<>(settings);
    all.put("sharedConnections", this == SHARED ? "all" : "off");
    all.put("readFrom", "master");
    SharedCounts counts = new SharedCounts();
    RedisFailoverClient redis =
        stage.client(b -> b.clientConfig(connections).settings(all).metrics(counts));
    Runnable warmUp =
        () -> {
          FaultStage.warmUp(redis, 4);
          if (this == SHARED) {
            counts.repeatUntilShared(() -> redis.incr("other"));
          }
        };
    return new Client(() -> call.apply(redis), warmUp, redis::close);
  }

  private static long pipeline(RedisFailoverClient redis) {
    try (AbstractPipeline pipeline = redis.pipelined()) {
      Response<Long> count = pipeline.incr("n");
      pipeline.sync();
      return count.get();
    }
  }

  private static long transaction(RedisFailoverClient redis) {
    try (AbstractTransaction transaction = redis.multi()) {
      Response<Long> count = transaction.incr("n");
      transaction.exec();
      return count.get();
    }
  }

  private static long borrowed(RedisFailoverClient redis) {
    try (Jedis jedis = redis.asPool().getResource()) {
      return jedis.incr("n");
    }
  }
}
