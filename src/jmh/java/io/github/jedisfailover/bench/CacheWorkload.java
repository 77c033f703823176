package io.github.jedisfailover.bench;

import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.csc.Cache;

/** The operations of {@link CacheCost}. Each reads one of 1,000 values of 100 bytes. */
enum CacheWorkload {
  /** Reads a cached key. */
  HIT(100),
  /** Reads a key that is not cached. The cache is flushed before each pass over the keys. */
  MISS(1),
  /** Writes a key that is not cached, and then reads a cached one. */
  WRITE_THEN_HIT(1),
  /** Works like {@link #WRITE_THEN_HIT}, while {@link CacheLargeMisses} uses the same client. */
  BESIDE_LARGE(1);

  private static final int KEYS = 1_000;
  private static final double MIN_INTENDED_SHARE = 0.99;
  private static final String[] NAMES =
      IntStream.range(0, KEYS).mapToObj(i -> "key:" + i).toArray(String[]::new);
  private static final String[] VALUES =
      IntStream.range(0, KEYS).mapToObj("%0100d"::formatted).toArray(String[]::new);

  private final int batch;

  CacheWorkload(int batch) {
    this.batch = batch;
  }

  /** Returns the operations per call. A single hit is too short for {@link Crowd} to count. */
  int batch() {
    return batch;
  }

  static void populate(UnifiedJedis client) {
    IntStream.range(0, KEYS).forEach(i -> client.set(NAMES[i], VALUES[i]));
  }

  /** Loads all keys into the client's cache, and returns the call for a {@link Crowd}. */
  Run on(UnifiedJedis client, Optional<Cache> cache, int threads) {
    IntStream.range(0, KEYS).forEach(i -> client.get(NAMES[i]));
    cache.ifPresent(Cache::getAndResetStats);
    return new Run(client, cache, threads);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** Runs the workload on one client, and checks each reply. */
  final class Run implements IntConsumer {
    private final UnifiedJedis client;
    private final Optional<Cache> cache;
    private final AtomicLongArray doneByCaller;

    private Run(UnifiedJedis client, Optional<Cache> cache, int threads) {
      this.client = client;
      this.cache = cache;
      doneByCaller = new AtomicLongArray(threads);
    }

    @Override
    public void accept(int caller) {
      long first = doneByCaller.getAndAdd(caller, batch) + caller * KEYS / doneByCaller.length();
      for (int i = 0; i < batch; i++) {
        operate((int) ((first + i) % KEYS));
      }
    }

    private void operate(int key) {
      if (CacheWorkload.this == MISS && key == 0) {
        cache.ifPresent(Cache::flush);
      } else if (CacheWorkload.this == WRITE_THEN_HIT || CacheWorkload.this == BESIDE_LARGE) {
        client.set("written", VALUES[key]);
      }
      String reply = client.get(NAMES[key]);
      if (!VALUES[key].equals(reply)) {
        throw new IllegalStateException("expected " + VALUES[key] + ", got " + reply);
      }
    }

    long operations() {
      return IntStream.range(0, doneByCaller.length()).mapToLong(doneByCaller::get).sum();
    }

    /** Returns the share of the reads that the cache has served, unless the client has no cache. */
    Optional<Double> hitRate() {
      return cache.map(own -> (double) own.getStats().getHitCount() / operations());
    }

    /**
     * @throws IllegalStateException unless over 99 % of the reads hit, or missed, as intended
     */
    void checkHitRate(String name) {
      hitRate()
          .filter(rate -> (CacheWorkload.this == MISS ? 1 - rate : rate) <= MIN_INTENDED_SHARE)
          .ifPresent(
              rate -> {
                throw new IllegalStateException(
                    "The result of '%s' is not valid, because %s had a hit rate of %.2f %%"
                        .formatted(CacheWorkload.this, name, 100 * rate));
              });
    }
  }
}
