package io.github.jedisfailover.internal.client.pool.socket;

import io.github.jedisfailover.internal.base.runtime.TimedWait;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * The deadline of a socket's current operation in one direction. One thread at a time begins and
 * ends operations, and one other thread checks them.
 *
 * <p>A late check indicates a JVM pause. The operation may have completed although its thread has
 * not resumed yet, so its deadline is extended.
 */
@NullMarked
final class SocketDeadline {
  /** How long a reader gets to take a reply that has arrived. */
  static final long PICK_UP_NANOS = 10_000_000;

  private static final long NONE = 0;
  private static final long EXPIRED = 2;

  /** The deadline, which is always odd, or {@code NONE} or {@code EXPIRED}. */
  private final AtomicLong due = new AtomicLong(NONE);

  // Only the checking thread uses these two fields.
  private long checkedDue;
  private TimedWait wait = new TimedWait();

  void begin(long dueNanos) {
    due.set(dueNanos | 1);
  }

  /** Lets an operation expire early. Returns false if it has ended. */
  boolean expire(long operation) {
    return operation != EXPIRED && due.compareAndSet(operation, EXPIRED);
  }

  /** Identifies the current operation; 0 if there is none. */
  long current() {
    return due.get();
  }

  /** Returns whether the current operation has reached its deadline, even if that was extended. */
  boolean hasPassed(long now) {
    long end = due.get();
    return end == EXPIRED || end != NONE && now - end >= 0;
  }

  /** Ends the current operation, and returns whether it had expired. */
  boolean end() {
    return due.get() != NONE && due.getAndSet(NONE) == EXPIRED;
  }

  /**
   * Extends the deadline after a pause, or lets the operation expire.
   *
   * @param lateNanos how long after its planned time the checking thread woke
   * @param answered whether the operation's reply has arrived, or is still awaited
   * @return 0 if the operation has now expired; otherwise the nanoseconds until the next check, or
   *     {@code Long.MAX_VALUE} if none is needed
   */
  long check(long now, long lateNanos, BooleanSupplier answered) {
    long end = due.get();
    if (end == NONE || end == EXPIRED) {
      return Long.MAX_VALUE;
    }
    if (end != checkedDue) {
      checkedDue = end;
      wait = new TimedWait();
    }
    long left = wait.leftNanos(now, end, lateNanos);
    if (left > 0) {
      return left;
    }
    if (answered.getAsBoolean()) {
      return PICK_UP_NANOS;
    }
    return due.compareAndSet(end, EXPIRED) ? 0 : Long.MAX_VALUE;
  }
}
