package io.github.jedisfailover.internal.client.cache;

import io.github.jedisfailover.internal.base.meters.FailoverMeter;
import io.github.jedisfailover.metrics.FailoverMetrics;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Counts what happens in one cache since its start. Thread-safe. */
@NullMarked
final class CacheCounters {
  enum Count {
    HITS(FailoverMeter.CACHE_HITS),
    MISSES(FailoverMeter.CACHE_MISSES),
    LOADS(null),
    EVICTIONS(FailoverMeter.CACHE_EVICTIONS),
    NON_CACHEABLE(null),
    FLUSHES(FailoverMeter.CACHE_FLUSHES),
    INVALIDATIONS(FailoverMeter.CACHE_INVALIDATIONS),
    INVALIDATION_MESSAGES(null),
    BARRIERS(FailoverMeter.CACHE_BARRIERS);

    private final @Nullable FailoverMeter meter;

    Count(@Nullable FailoverMeter meter) {
      this.meter = meter;
    }
  }

  private static final List<Count> ALL = List.of(Count.values());

  private final LongAdder[] totals =
      ALL.stream().map(any -> new LongAdder()).toArray(LongAdder[]::new);
  private final AtomicLongArray reported = new AtomicLongArray(totals.length);

  void add(Count count, long amount) {
    totals[count.ordinal()].add(amount);
  }

  long total(Count count) {
    return totals[count.ordinal()].sum();
  }

  /** Returns the totals by the ordinal of each count. */
  long[] snapshot() {
    return ALL.stream().mapToLong(this::total).toArray();
  }

  /** Reports the increments since the last report. A hit is too cheap to report each one. */
  void report(FailoverMetrics metrics) {
    for (Count count : ALL) {
      long total = total(count);
      long increment = total - reported.getAndAccumulate(count.ordinal(), total, Math::max);
      if (count.meter != null && increment > 0) {
        metrics.measured(count.meter, increment);
      }
    }
  }

  @Override
  public String toString() {
    return ALL.stream()
        .map(c -> c.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + total(c))
        .collect(Collectors.joining(", "));
  }
}
