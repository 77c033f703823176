package io.github.jedisfailover.model;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import java.util.function.Supplier;
import redis.clients.jedis.UnifiedJedis;

/** The client under test, which all threads of a scenario share. */
record Client(Supplier<Session> sessions, Runnable closer) implements AutoCloseable {

  static Client open(Setup setup, Endpoints endpoints) {
    return switch (setup.client()) {
      case FAILOVER_CLIENT -> of(setup.configure(RedisFailoverClient.builder(), endpoints).build());
      case REDIS_CLIENT ->
          of(setup.configure(RedisFailover.builder(), endpoints).build().redisClient());
      case JEDIS_POOL -> {
        JedisFailoverPool pool = setup.configure(JedisFailoverPool.builder(), endpoints).build();
        yield new Client(() -> new BorrowingSession(pool::getResource), pool::close);
      }
    };
  }

  static Client of(UnifiedJedis jedis) {
    return new Client(() -> new UnifiedSession(jedis), jedis::close);
  }

  Session session() {
    return sessions.get();
  }

  @Override
  public void close() {
    closer.run();
  }
}
