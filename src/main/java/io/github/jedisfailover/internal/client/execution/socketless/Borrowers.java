package io.github.jedisfailover.internal.client.execution.socketless;

import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/**
 * Counts the borrowed objects of all pools of one client, so that the client can close after the
 * last of them. Thread-safe.
 */
@NullMarked
public final class Borrowers {
  private static final int CLOSED = Integer.MIN_VALUE;

  private final AtomicInteger state = new AtomicInteger(); // The sign bit and the count.
  private final Runnable afterLast;

  /**
   * @param afterLast runs in the thread that returns the last object after {@link #close}
   */
  public Borrowers(Runnable afterLast) {
    this.afterLast = afterLast;
  }

  /** Returns false if no further object may be lent. */
  boolean enter() {
    return state.getAndUpdate(count -> count < 0 ? count : count + 1) >= 0;
  }

  void leave() {
    if (state.decrementAndGet() == CLOSED) {
      afterLast.run();
    }
  }

  boolean isClosed() {
    return state.get() < 0;
  }

  /** Lends no further object, and returns whether any is still borrowed. */
  public boolean close() {
    return state.updateAndGet(count -> count | CLOSED) != CLOSED;
  }
}
