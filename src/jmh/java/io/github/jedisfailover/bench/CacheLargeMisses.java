package io.github.jedisfailover.bench;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.csc.Cache;

/** A thread that keeps missing a value of 450 kB. */
final class CacheLargeMisses {
  private static final String KEY = "large";
  private static final int BYTES = 450_000;

  private final CompletableFuture<Void> reader;
  private volatile boolean stopped;

  CacheLargeMisses(UnifiedJedis client, Optional<Cache> cache) {
    client.setrange(KEY, BYTES - 1, "x");
    Runnable misses =
        () -> {
          while (!stopped) {
            cache.ifPresent(own -> own.deleteByRedisKey(KEY));
            client.get(KEY);
          }
        };
    reader = CompletableFuture.runAsync(misses, task -> new Thread(task).start());
  }

  /** Throws if a read has failed. */
  void stop() {
    stopped = true;
    reader.join();
  }
}
