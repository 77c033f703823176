package io.github.jedisfailover.internal.client.cache;

import io.github.jedisfailover.internal.client.cache.CacheCounters.Count;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.csc.CacheStats;

/** Presents the counts of one period as Jedis' {@link CacheStats}. Thread-safe. */
@NullMarked
final class JedisCacheStats extends CacheStats {
  private final CacheCounters counters;
  private final long[] atStart;
  private volatile long @Nullable [] atEnd;

  JedisCacheStats(CacheCounters counters, long[] atStart) {
    this.counters = counters;
    this.atStart = atStart;
  }

  /** Ends this period, and returns the next one. */
  JedisCacheStats next() {
    long[] now = counters.snapshot();
    atEnd = now;
    return new JedisCacheStats(counters, now);
  }

  private long get(Count count) {
    long[] end = atEnd;
    return (end == null ? counters.total(count) : end[count.ordinal()]) - atStart[count.ordinal()];
  }

  @Override
  public long getHitCount() {
    return get(Count.HITS);
  }

  @Override
  public long getMissCount() {
    return get(Count.MISSES);
  }

  @Override
  public long getLoadCount() {
    return get(Count.LOADS);
  }

  @Override
  public long getEvictCount() {
    return get(Count.EVICTIONS);
  }

  @Override
  public long getNonCacheableCount() {
    return get(Count.NON_CACHEABLE);
  }

  @Override
  public long getFlushCount() {
    return get(Count.FLUSHES);
  }

  @Override
  public long getInvalidationCount() {
    return get(Count.INVALIDATIONS);
  }

  @Override
  public String toString() {
    return "CacheStats{hits=%d, misses=%d, loads=%d, evicts=%d, nonCacheable=%d, flush=%d, invalidationsByServer=%d, invalidationMessages=%d}"
        .formatted(
            getHitCount(),
            getMissCount(),
            getLoadCount(),
            getEvictCount(),
            getNonCacheableCount(),
            getFlushCount(),
            getInvalidationCount(),
            get(Count.INVALIDATION_MESSAGES));
  }
}
