package io.github.jedisfailover.internal.client.pool.multiplex;

import org.jspecify.annotations.NullMarked;

/**
 * Limits the scripts and collection reads in flight on one connection. Redis runs all commands that
 * it has read before it replies, so their times add up within one socket timeout, and their replies
 * in its memory. The limit exceeds its base only while the server is seen to answer that many
 * within a few milliseconds. One thread at a time reports replies, and any thread may query it.
 */
@NullMarked
final class CostlyLimit {
  /** The replies of the current interval and of the previous one count. */
  private static final long INTERVAL_NANOS = 5_000_000;

  /** The replies of a slow batch also arrive together, but show nothing about the next one. */
  private static final long QUICK_NANOS = 25_000_000;

  private final int base;
  private volatile long since;
  private volatile int current;
  private volatile int previous;

  CostlyLimit(int base, long now) {
    this.base = base;
    since = now;
  }

  void answered(long sentAt, long now) {
    long age = now - since;
    if (age > INTERVAL_NANOS) {
      previous = age > 2 * INTERVAL_NANOS ? 0 : current;
      current = 0;
      since = now;
    }
    if (now - sentAt <= QUICK_NANOS) {
      current++;
    }
  }

  int at(long now) {
    long age = now - since;
    if (age > 2 * INTERVAL_NANOS) {
      return base;
    }
    return Math.max(base, age > INTERVAL_NANOS ? current : previous + current);
  }
}
