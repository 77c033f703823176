package io.github.jedisfailover.internal.client.pool.multiplex;

import org.jspecify.annotations.NullMarked;

/**
 * Limits the scripts and collection reads in flight on one connection. Redis runs all commands that
 * it has read before it replies, so their times add up within one socket timeout, and their replies
 * in its memory. The limit exceeds its base only while the server is seen to answer that many
 * within a few milliseconds more than the network takes. One thread at a time reports replies, and
 * any thread may query it.
 */
@NullMarked
final class CostlyLimit {
  /** The replies of the current interval and of the previous one count. */
  private static final long INTERVAL_NANOS = 5_000_000;

  /** The replies of a slow batch also arrive together, but show nothing about the next one. */
  private static final long QUICK_NANOS = 25_000_000;

  private final int base;
  private volatile long roundTrip;
  private volatile long since;
  private volatile int current;
  private volatile int previous;

  /**
   * @param roundTrip the time of a trivial request. The replies alone cannot show it, because all
   *     of them may be slow.
   */
  CostlyLimit(int base, long roundTrip, long now) {
    this.base = base;
    this.roundTrip = roundTrip;
    since = now;
  }

  void answered(long sentAt, long now) {
    roundTrip = Math.min(roundTrip, now - sentAt);
    long interval = INTERVAL_NANOS + roundTrip;
    long age = now - since;
    if (age > interval) {
      previous = age > 2 * interval ? 0 : current;
      current = 0;
      since = now;
    }
    if (now - sentAt <= QUICK_NANOS + roundTrip) {
      current++;
    }
  }

  int at(long now) {
    long interval = INTERVAL_NANOS + roundTrip;
    long age = now - since;
    if (age > 2 * interval) {
      return base;
    }
    return Math.max(base, age > interval ? current : previous + current);
  }
}
