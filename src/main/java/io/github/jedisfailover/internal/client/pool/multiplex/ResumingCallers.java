package io.github.jedisfailover.internal.client.pool.multiplex;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/**
 * Tracks the callers that have their replies but have not resumed yet, while no processor is free.
 * They are likely to call again, so the next batch waits for them.
 *
 * <p>A woken thread tends to preempt the thread that woke it. The reader therefore wakes callers
 * only after it has parsed all available replies, and each of them helps to wake the rest.
 * Thread-safe.
 */
@NullMarked
final class ResumingCallers {
  private final Queue<SharedCall> asleep;
  private final AtomicInteger count = new AtomicInteger();

  ResumingCallers() {
    this(new ConcurrentLinkedQueue<>());
  }

  ResumingCallers(Queue<SharedCall> asleep) {
    this.asleep = asleep;
  }

  /** Adds an answered call. The reader must call {@link #wake} before it blocks or returns. */
  void add(SharedCall call) {
    count.incrementAndGet();
    try {
      asleep.add(call);
    } catch (OutOfMemoryError e) {
      call.wake(); // It has left the connection's queue, so nothing else would wake it.
    }
  }

  void wake() {
    for (SharedCall call = asleep.poll(); call != null; call = asleep.poll()) {
      call.wake();
    }
  }

  /** Is called by each caller when it resumes. */
  void resumed() {
    wake();
    count.decrementAndGet();
  }

  /** Returns their number. It is briefly too low if a caller resumes before it is added. */
  int count() {
    return count.get();
  }
}
