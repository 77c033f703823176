package io.github.jedisfailover.model;

import io.github.jedisfailover.FailoverBuilder;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.csc.Cache;

/** The client under test, which all threads of a scenario share. */
record Client(
    Supplier<Session> sessions,
    Supplier<String> dump,
    LongSupplier cacheHits,
    LongSupplier borrowed,
    Runnable closer)
    implements AutoCloseable {

  static Client open(Setup setup, Endpoints endpoints, CacheProbe probe) {
    return open(setup, endpoints, probe, builder -> {});
  }

  static Client open(
      Setup setup, Endpoints endpoints, CacheProbe probe, Consumer<FailoverBuilder<?>> changes) {
    return switch (setup.client()) {
      case FAILOVER_CLIENT -> {
        RedisFailoverClient client =
            changed(setup.configure(RedisFailoverClient.builder(), endpoints, probe), changes)
                .build();
        yield of(client, client::dump, client.getCache());
      }
      case REDIS_CLIENT -> {
        RedisFailover failover =
            changed(setup.configure(RedisFailover.builder(), endpoints, probe), changes).build();
        yield of(failover.redisClient(), failover::dump, failover.getCache());
      }
      case JEDIS_POOL -> {
        JedisFailoverPool pool =
            changed(setup.configure(JedisFailoverPool.builder(), endpoints, probe), changes)
                .build();
        yield new Client(
            () -> new BorrowingSession(pool::getResource),
            pool::dump,
            () -> 0,
            pool::getNumActive,
            pool::close);
      }
    };
  }

  private static <B extends FailoverBuilder<B>> B changed(
      B builder, Consumer<FailoverBuilder<?>> changes) {
    changes.accept(builder);
    return builder;
  }

  static Client of(UnifiedJedis jedis) {
    return of(jedis, () -> "", null);
  }

  private static Client of(UnifiedJedis jedis, Supplier<String> dump, Cache cache) {
    LongSupplier hits = () -> cache == null ? 0 : cache.getStats().getHitCount();
    LongSupplier borrowed = () -> Leftovers.borrowedIn(dump.get());
    return new Client(() -> new UnifiedSession(jedis), dump, hits, borrowed, jedis::close);
  }

  Session session() {
    return sessions.get();
  }

  @Override
  public void close() {
    closer.run();
  }
}
