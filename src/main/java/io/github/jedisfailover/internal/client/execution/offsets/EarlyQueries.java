package io.github.jedisfailover.internal.client.execution.offsets;

import io.github.jedisfailover.internal.base.replication.Acknowledgers;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Queries the replicas while a write is still in flight. A replica has the write half a round trip
 * before the master's reply could prompt a query, so this confirms it after one and a half round
 * trips instead of two. The callers are blocked at that time, so a thread sends the queries.
 * Thread-safe.
 */
@NullMarked
final class EarlyQueries implements Runnable {

  /** Below this round trip, a timer is too coarse to gain anything. */
  static final long SHORTEST_ROUND_TRIP_NANOS = 400_000;

  /** With the timer's own delay, the master has this time to pass the write on. */
  private static final long MARGIN_NANOS = 20_000;

  /** With this many queries pending, those that follow the master's replies are frequent enough. */
  private static final int MOST_PENDING = 4;

  private final MonotonicClock clock;
  private final Consumer<Acknowledgers> query;
  private final BlockingQueue<Due> pending = new ArrayBlockingQueue<>(MOST_PENDING);
  private volatile @Nullable Thread thread;
  private volatile boolean closed;

  private record Due(long at, Acknowledgers group) {}

  /**
   * @param query sends the queries to the replicas of a group, and must not block
   */
  EarlyQueries(MonotonicClock clock, Consumer<Acknowledgers> query) {
    this.clock = clock;
    this.query = query;
  }

  /** Schedules a query for writes that are sent now. Never blocks. */
  void schedule(Acknowledgers group, long roundTripNanos) {
    Due due = new Due(clock.nanos() + roundTripNanos / 2 + MARGIN_NANOS, group);
    if (pending.offer(due) && pending.peek() == due) {
      LockSupport.unpark(thread);
    }
  }

  void close() {
    closed = true;
    LockSupport.unpark(thread);
  }

  @Override
  public void run() {
    thread = Thread.currentThread();
    while (!closed && !Thread.currentThread().isInterrupted()) {
      Due next = pending.peek();
      if (next == null) {
        LockSupport.park(this);
      } else if (next.at() - clock.nanos() > 0) {
        LockSupport.parkNanos(this, next.at() - clock.nanos());
      } else {
        query.accept(pending.remove().group());
      }
    }
  }
}
