package io.github.jedisfailover.internal.client.pool.multiplex;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a shared connection is saturated, so that its calls should wait for each other.
 *
 * <p>A batch saves packets and wake-ups, which helps only calls that wait for a processor, here or
 * at the server. It costs each call up to one round trip. A connection is therefore saturated if
 * enough calls wait for a processor, and a longer round trip needs more of them. Their mean number
 * is the time that sent calls took beyond the fastest round trip, divided by the elapsed time. The
 * wait for a batch does not count, so batching cannot keep a connection saturated.
 *
 * <p>The limit for that number is two, plus four for each millisecond of the round trip. With a
 * round trip of 1 ms, a connection is therefore saturated above six waiting calls.
 *
 * <p>One thread at a time reports replies. Any thread may use the other methods.
 */
@NullMarked
final class Saturation {
  /** The calls of one such interval decide for the next. */
  private static final long INTERVAL_NANOS = 20_000_000;

  /** A few calls wait at any load, and are too few for a batch. */
  private static final int FEW_CALLS = 2;

  /** Each waiting call makes up for this much of the round trip. */
  private static final double GAIN_NANOS = 250_000;

  /** Scheduling delays a reply by up to this time, although the server is healthy. */
  private static final long JITTER_NANOS = 1_000_000;

  private final AtomicLong since;
  private final AtomicLong waitedNanos = new AtomicLong();
  private volatile long fastestNanos; // 0 before the first reply.
  private volatile boolean present;

  Saturation(long now) {
    since = new AtomicLong(now);
  }

  /** Records the time from sending a call until its reply was read. */
  void replied(long roundTripNanos) {
    if (fastestNanos == 0 || roundTripNanos < fastestNanos) {
      fastestNanos = roundTripNanos;
    }
  }

  /** Records that a caller has resumed with its reply. */
  void resumed(long sentAt, long now) {
    long fastest = fastestNanos;
    waitedNanos.addAndGet(now - sentAt - fastest);
    long begin = since.get();
    if (now - begin >= INTERVAL_NANOS && since.compareAndSet(begin, now)) {
      double waitingCalls = (double) waitedNanos.getAndSet(0) / (now - begin);
      present = waitingCalls > FEW_CALLS + fastest / GAIN_NANOS;
    }
  }

  boolean isPresent() {
    return present;
  }

  /**
   * Returns after how long a reply is overdue. A saturated connection tolerates no jitter, because
   * it would send many more calls to a failing server in that time. Neither does a connection
   * without a reply so far, because it often begins with the calls of all threads at once.
   */
  long overdueNanos() {
    long fastest = fastestNanos;
    return present || fastest == 0 ? fastest : fastest + JITTER_NANOS;
  }
}
