package io.github.jedisfailover.internal.client.execution.stats;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/**
 * How long writes waited: from the last answer of one master to the first of the next, or of the
 * same one if it was lost. Time in which nobody asked does not count: what is measured begins with
 * the first call that was left waiting, and what lies between the end of the trouble and the next
 * call is taken off. Thread-safe; per command it reads the clock and writes one field.
 */
final class WriteGap {
  /** A master that was lost to its monitor only has let nobody wait. */
  static final long NOTICEABLE_NANOS = 500_000_000L;

  private final MonotonicClock clock;
  private final Listener listener;
  private final ReentrantLock lock = new ReentrantLock();
  private final AtomicLong lastGood;
  private volatile long expected; // generation of the pool whose answers are no news; else 0
  private volatile long generation; // of the master that answered last; 0 before the first
  private NodeAddress master; // under the lock, as all below
  private long waitingSince;
  private long waitedUntil; // as far as is known: counts only if it is after the last good answer
  private long changedAt; // when the next master was known

  /** Told once per outage, in the thread of the call that was answered first. */
  @FunctionalInterface
  interface Listener {
    void resumed(NodeAddress from, NodeAddress to, long gapNanos);
  }

  WriteGap(MonotonicClock clock, Listener listener) {
    this.clock = clock;
    this.listener = listener;
    long now = clock.nanos();
    lastGood = new AtomicLong(now);
    waitedUntil = now;
    changedAt = now;
  }

  /**
   * A master answered.
   *
   * @param by generation of its pool
   * @param start when the call began
   */
  void wrote(long by, NodeAddress node, long start) {
    if (by != expected && !isTaken(by, node, start)) {
      return; // a late answer of an old master
    }
    lastGood.lazySet(clock.nanos());
  }

  private boolean isTaken(long by, NodeAddress node, long start) {
    NodeAddress before;
    long gap;
    boolean told;
    lock.lock();
    try {
      if (by < generation || by == expected) {
        return by == expected;
      }
      before = master;
      gap = gapUntilNow(start);
      told = by != generation || gap >= NOTICEABLE_NANOS;
      master = node;
      generation = by;
      expected = by;
    } finally {
      lock.unlock();
    }
    if (before != null && told) {
      listener.resumed(before, node, gap);
    }
    return true;
  }

  private long gapUntilNow(long start) {
    long good = lastGood.get();
    long begin = start;
    long idle = 0;
    if (waitedUntil - good > 0) {
      begin = earlier(waitingSince, start);
      idle = Math.max(0, start - later(waitedUntil, changedAt));
    }
    return clock.nanos() - later(begin, good) - idle;
  }

  private static long earlier(long one, long other) {
    return one - other < 0 ? one : other;
  }

  private static long later(long one, long other) {
    return one - other > 0 ? one : other;
  }

  /**
   * A call for the master waits, or has failed just now.
   *
   * @param start when it began
   */
  void troubled(long start) {
    lock.lock();
    try {
      boolean more = waitedUntil - lastGood.get() > 0;
      waitingSince = more ? earlier(waitingSince, start) : start;
      waitedUntil = clock.nanos();
    } finally {
      lock.unlock();
    }
  }

  /** The source does not reach the master any more. */
  void lost() {
    expected = 0;
  }

  /** Calls go to another master from now on, or to none. */
  void changed() {
    lock.lock();
    try {
      changedAt = clock.nanos();
    } finally {
      lock.unlock();
    }
  }

  /** How long ago the present master answered last, in nanoseconds; negative if it never did. */
  long sinceLastGood() {
    return generation == 0 ? -1 : Math.max(0, clock.nanos() - lastGood.get());
  }
}
