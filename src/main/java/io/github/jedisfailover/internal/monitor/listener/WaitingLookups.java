package io.github.jedisfailover.internal.monitor.listener;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.monitor.listener.clients.Served;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Retries lookups on their connections' threads until there is a master. Thread-safe. */
@NullMarked
final class WaitingLookups {
  /** Predis retries for as long with Sentinel, and drops a port that is silent for 60 s. */
  static final long WAIT_MILLIS = 20_000;

  /** A longer outage may be this listener's own, so clients must be free to try the next one. */
  static final long OUTAGE_MILLIS = 60_000;

  static final int PAUSE_MILLIS = 10;

  /** The wait in such an outage. It leaves a peer the time to report that the master is back. */
  private static final long BRIEF_WAIT_MILLIS = 100;

  /** Bounds the work of all waiting lookups together. */
  private static final int RETRIES_PER_MILLI = 4;

  private final MonotonicClock clock;
  private final AtomicInteger waiting = new AtomicInteger();
  private final Map<String, Outage> outages = new ConcurrentHashMap<>();

  /** The times of the first and the last of successive lookups that found no master. */
  private record Outage(long first, long last) {
    Outage followedBy(Outage next) {
      return next.first - last > OUTAGE_MILLIS ? next : new Outage(first, next.last);
    }
  }

  WaitingLookups(MonotonicClock clock) {
    this.clock = clock;
  }

  /**
   * Returns the lookup's final result.
   *
   * @param pause waits up to that many milliseconds, and returns whether the client still waits
   */
  Served finish(Served.Lookup lookup, Supplier<Served> retry, IntPredicate pause) {
    Served result = lookup.pending() ? await(lookup, retry, pause) : lookup;
    if (!isPending(result)) {
      outages.remove(lookup.group());
    }
    return result instanceof Served.Lookup last ? last.answer() : result;
  }

  private boolean isLasting(String group) {
    long now = clock.millis();
    return now - outages.merge(group, new Outage(now, now), Outage::followedBy).first()
        >= OUTAGE_MILLIS;
  }

  private Served await(Served.Lookup first, Supplier<Served> retry, IntPredicate pause) {
    long limit = isLasting(first.group()) ? BRIEF_WAIT_MILLIS : WAIT_MILLIS;
    long began = clock.millis();
    Served result = first;
    waiting.incrementAndGet();
    try {
      while (isPending(result)
          && clock.millis() - began < limit
          && pause.test(PAUSE_MILLIS + waiting.get() / RETRIES_PER_MILLI)) {
        result = retry.get();
      }
      return result;
    } finally {
      waiting.decrementAndGet();
    }
  }

  private static boolean isPending(Served served) {
    return served instanceof Served.Lookup lookup && lookup.pending();
  }
}
