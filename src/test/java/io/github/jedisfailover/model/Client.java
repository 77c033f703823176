package io.github.jedisfailover.model;

import io.github.jedisfailover.FailoverBuilder;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.Durability;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.csc.Cache;
import redis.clients.jedis.util.Pool;

/** The client under test, which all threads of a scenario share. */
record Client(
    Supplier<Session> sessions,
    IntFunction<Session> threadSessions,
    Supplier<String> dump,
    LongSupplier cacheHits,
    LongSupplier borrowed,
    Runnable closer)
    implements AutoCloseable {

  /** Creates a client whose threads all have the same kind of session. */
  Client(
      Supplier<Session> sessions,
      Supplier<String> dump,
      LongSupplier cacheHits,
      LongSupplier borrowed,
      Runnable closer) {
    this(sessions, thread -> sessions.get(), dump, cacheHits, borrowed, closer);
  }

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
            () -> Leftovers.borrowedIn(pool.dump()) + pool.getNumActive(),
            pool::close);
      }
      case AS_POOL -> {
        RedisFailoverClient client =
            changed(setup.configure(RedisFailoverClient.builder(), endpoints, probe), changes)
                .build();
        yield ofPool(client, client.asPool());
      }
      case VIEW_AS_POOL -> {
        RedisFailoverClient client =
            changed(setup.configure(RedisFailoverClient.builder(), endpoints, probe), changes)
                .durability(Durability.ASYNC)
                .build();
        yield ofPool(client, client.durable(setup.durability()).asPool());
      }
    };
  }

  /** An object that a thread keeps must hold no connection between its steps. */
  private static Client ofPool(RedisFailoverClient client, Pool<Jedis> pool) {
    PoolSessions sessions = new PoolSessions(pool);
    return new Client(
        sessions::borrowing,
        sessions::ofThread,
        client::dump,
        () -> hitsOf(client.getCache()),
        () -> Leftovers.borrowedIn(client.dump()) + Math.abs(sessions.unreturned()),
        client::close);
  }

  private static long hitsOf(Cache cache) {
    return cache == null ? 0 : cache.getStats().getHitCount();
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
    LongSupplier hits = () -> hitsOf(cache);
    LongSupplier borrowed = () -> Leftovers.borrowedIn(dump.get());
    return new Client(() -> new UnifiedSession(jedis), dump, hits, borrowed, jedis::close);
  }

  Session session() {
    return sessions.get();
  }

  /** Returns the session in which a thread runs its program. */
  Session sessionOf(int thread) {
    return threadSessions.apply(thread);
  }

  @Override
  public void close() {
    closer.run();
  }
}
