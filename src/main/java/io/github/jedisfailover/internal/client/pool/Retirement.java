package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.client.pool.connection.LiveConnections;
import io.github.jedisfailover.internal.client.pool.consumer.FilledPoolWatch;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedConnection;
import io.github.jedisfailover.internal.client.pool.queue.FairLoans;
import io.github.jedisfailover.internal.client.pool.socket.TimeoutWatch;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Ends a {@link NodePool} in three steps. The pool stops lending, its calls in flight get a grace
 * period to finish, and its sockets are closed. Thread-safe.
 */
@NullMarked
final class Retirement {
  /** Limits how long a retired pool stays open for a large write whose replies keep arriving. */
  private static final long LONGEST_DRAIN_NANOS = 10_000_000_000L;

  private final NodeConnectionPool pool;
  private final LiveConnections live;
  private final FairLoans<?> loans;
  private final List<SharedSlot> slots;
  private final TimeoutWatch timeouts;
  private final FilledPoolWatch filled;
  private volatile long graceEnd;
  private volatile long graceNanos;
  private volatile boolean abrupt;

  Retirement(
      NodeConnectionPool pool,
      LiveConnections live,
      FairLoans<?> loans,
      List<SharedSlot> slots,
      TimeoutWatch timeouts,
      FilledPoolWatch filled) {
    this.pool = pool;
    this.live = live;
    this.loans = loans;
    this.slots = slots;
    this.timeouts = timeouts;
    this.filled = filled;
  }

  /** Stops lending, and starts the grace period. It does no I/O. */
  void begin(long now, long grace) {
    graceEnd = now + grace;
    graceNanos = grace;
    abrupt = grace == 0;
    live.retire();
    pool.owner().waiters().close();
    loans.dissolve();
    sealShared();
  }

  /** Returns when the pool stopped lending. */
  long begunAt() {
    return graceEnd - graceNanos;
  }

  /** Returns whether it has begun without a grace period. Closing the client does not count. */
  boolean isAbrupt() {
    return abrupt;
  }

  /** Returns whether no call is in flight, or the calls have had their time. */
  boolean isDrained(long now) {
    long silentNanos = now - live.evidence().heardAt();
    return isGraceOver(graceNanos, now - graceEnd, silentNanos, live.writingSince().isPresent())
        || pool.getNumActive() + pool.owner().dialler().open() == 0
            && slots.stream().allMatch(SharedSlot::isClosed);
  }

  /**
   * Decides whether calls in flight may be aborted. A write whose replies keep arriving extends the
   * grace period.
   *
   * @param overdueNanos the time since the planned end of the grace period
   * @param silentNanos the time since the node's last input
   */
  static boolean isGraceOver(long grace, long overdueNanos, long silentNanos, boolean writing) {
    boolean progresses =
        writing && grace > 0 && silentNanos < grace && overdueNanos < LONGEST_DRAIN_NANOS;
    return overdueNanos >= 0 && !progresses;
  }

  /**
   * Closes every socket, and then the pool, which wakes the callers that wait for a connection.
   *
   * @return how many connections were open
   */
  int close() {
    timeouts.removeTimer(pool.owner().probe());
    timeouts.removeTimer(filled);
    live.retire();
    pool.owner().waiters().close();
    sealShared();
    int open = live.cutAll();
    loans.dissolve();
    pool.close();
    return open;
  }

  private void sealShared() {
    for (SharedSlot slot : slots) {
      slot.open().ifPresent(SharedConnection::seal);
    }
  }
}
