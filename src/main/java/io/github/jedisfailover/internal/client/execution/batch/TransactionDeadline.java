package io.github.jedisfailover.internal.client.execution.batch;

import io.github.jedisfailover.internal.client.execution.call.CallContext;
import io.github.jedisfailover.internal.client.execution.route.Deadline;
import org.jspecify.annotations.NullMarked;

/**
 * Limits the waits of the durable writes in one attempt of a transaction. Not thread-safe.
 *
 * <p>If the client retries the transaction, they share the deadline of that call. The time between
 * the writes does not count, because a slow function would otherwise never commit.
 */
@NullMarked
final class TransactionDeadline {
  private final CallContext context;
  private final boolean shared;
  private final Deadline deadline;
  private long pausedAt;
  private long charged;

  private TransactionDeadline(CallContext context, boolean shared, long start) {
    this.context = context;
    this.shared = shared;
    deadline = context.deadline(start);
    pausedAt = context.clock().nanos();
  }

  /** Each write of a transaction that the application drives is a call of its own. */
  static TransactionDeadline perWrite(CallContext context) {
    return new TransactionDeadline(context, false, 0);
  }

  static TransactionDeadline ofCall(CallContext context, long start) {
    return new TransactionDeadline(context, true, start);
  }

  /** Returns the deadline of a write that begins now. */
  Deadline resume() {
    if (shared) {
      deadline.extend(context.clock().nanos() - pausedAt);
    } else {
      deadline.restart();
    }
    deadline.extend(-charged);
    charged = 0;
    pause();
    return deadline;
  }

  /** Counts a wait that has just ended towards the next write. */
  void charge(long nanos) {
    charged = nanos;
  }

  /** Returns when the current write counts as having begun. */
  long start() {
    return deadline.start();
  }

  /** Returns the time that the current write has left. */
  long leftNanos() {
    return deadline.leftNanos();
  }

  /** Counts the time since {@link #resume} as spent. */
  void pause() {
    pausedAt = context.clock().nanos();
  }
}
