package io.github.jedisfailover.model;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import java.util.function.Supplier;
import redis.clients.jedis.UnifiedJedis;

/** The client under test, which all threads of a scenario share. */
record Client(Supplier<Session> sessions, Supplier<String> dump, Runnable closer)
    implements AutoCloseable {

  static Client open(Setup setup, Endpoints endpoints) {
    return switch (setup.client()) {
      case FAILOVER_CLIENT -> {
        RedisFailoverClient client =
            setup.configure(RedisFailoverClient.builder(), endpoints).build();
        yield of(client, client::dump);
      }
      case REDIS_CLIENT -> {
        RedisFailover failover = setup.configure(RedisFailover.builder(), endpoints).build();
        yield of(failover.redisClient(), failover::dump);
      }
      case JEDIS_POOL -> {
        JedisFailoverPool pool = setup.configure(JedisFailoverPool.builder(), endpoints).build();
        yield new Client(() -> new BorrowingSession(pool::getResource), pool::dump, pool::close);
      }
    };
  }

  static Client of(UnifiedJedis jedis) {
    return of(jedis, () -> "");
  }

  private static Client of(UnifiedJedis jedis, Supplier<String> dump) {
    return new Client(() -> new UnifiedSession(jedis), dump, jedis::close);
  }

  Session session() {
    return sessions.get();
  }

  @Override
  public void close() {
    closer.run();
  }
}
