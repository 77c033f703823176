package io.github.jedisfailover.internal.client.execution.consistency;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.NullMarked;

/**
 * When the clients of one group have last changed something, and when each thread has last been at
 * the master. What a read must see began no later than the moments that concern it. Keys and
 * threads that share a place make each other's reads ask for a little more than they need.
 * Thread-safe.
 */
@NullMarked
public final class LastWriteTimes {
  /** Of what has not happened; no moment is so. */
  public static final long NEVER = 0;

  private static final int PLACE_BITS = 12;
  private static final int PLACES = 1 << PLACE_BITS;

  /** The golden ratio of all numbers. */
  private static final int SPREAD = 0x9E3779B9;

  private final AtomicLongArray keys = new AtomicLongArray(PLACES);
  private final AtomicLongArray threads = new AtomicLongArray(PLACES);
  private final AtomicLong anything = new AtomicLong();
  private final AtomicLong news = new AtomicLong();

  /** The later of two. */
  public static long later(long one, long other) {
    if (one == NEVER || other == NEVER) {
      return one == NEVER ? other : one;
    }
    return one - other > 0 ? one : other;
  }

  /** A command that may have changed this key has ended. */
  public void changed(int key, long nanos) {
    raise(keys, place(key), real(nanos));
  }

  /** A thread has had an answer of the master, or none. */
  public void wasAtMaster(int thread, long nanos) {
    raise(threads, place(thread), real(nanos));
  }

  /** A command that may have changed something has ended, and names no key. */
  public void changedAnything(long nanos) {
    anything.accumulateAndGet(real(nanos), LastWriteTimes::later);
  }

  /** Something was learned from Redis that any thread may act on. */
  public void heardNews(long nanos) {
    news.accumulateAndGet(real(nanos), LastWriteTimes::later);
  }

  public long lastChange(int key) {
    return keys.get(place(key));
  }

  /** Of any key. Seldom asked, and each write would have to keep it. */
  public long lastChange() {
    long last = anything.get();
    for (int i = 0; i < PLACES; i++) {
      last = later(last, keys.get(i));
    }
    return last;
  }

  /** What this thread must see whatever it reads. */
  public long seenBy(int thread) {
    return later(threads.get(place(thread)), news.get());
  }

  /** What another memory of the same group knows. */
  public void add(LastWriteTimes other) {
    for (int i = 0; i < PLACES; i++) {
      raise(keys, i, other.keys.get(i));
      raise(threads, i, other.threads.get(i));
    }
    anything.accumulateAndGet(other.anything.get(), LastWriteTimes::later);
    news.accumulateAndGet(other.news.get(), LastWriteTimes::later);
  }

  private static void raise(AtomicLongArray all, int place, long next) {
    long known = all.get(place);
    while (later(known, next) != known && !all.compareAndSet(place, known, next)) {
      known = all.get(place);
    }
  }

  private static long real(long nanos) {
    return nanos == NEVER ? 1 : nanos;
  }

  /**
   * Far apart for numbers that follow each other, as those of threads do: no cache line is shared.
   */
  private static int place(int hash) {
    return hash * SPREAD >>> Integer.SIZE - PLACE_BITS;
  }
}
