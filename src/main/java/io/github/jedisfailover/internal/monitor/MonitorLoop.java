package io.github.jedisfailover.internal.monitor;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.SupervisedThread;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The input queue and timer of a voting monitor or of a participant in node election. Any thread
 * may feed the loop, and one thread runs it.
 *
 * @param <I> the type of the inputs
 */
@NullMarked
public final class MonitorLoop<I> implements AutoCloseable {
  private static final Log log = Log.of(MonitorLoop.class);
  private static final long FULL_WAIT_MILLIS = 1_000;
  private static final long LATE_WARN_MILLIS = 1_000;

  /** How an input is queued. */
  public enum Delivery {
    /** The sender waits for a bounded time if the queue is full. */
    REQUIRED,
    /** The input recurs, so it is dropped if the backlog is long. */
    DROPPABLE,
    /** As {@link #DROPPABLE}, and equal inputs in the queue count as one. */
    COALESCED
  }

  /** The state machine that the loop drives. */
  public interface Machine<I> {
    long wakeAt();

    /**
     * Called if the wake time has passed, before any further input.
     *
     * @param idle whether no input follows
     */
    void wake(boolean idle);

    void step(I input);

    /** Called after {@link #wake} or {@link #step} has thrown, and again if it throws itself. */
    default void recover() {}
  }

  private final String owner;
  private final MonotonicClock clock;
  private final MetricsQueue metrics;
  private final int backlog;
  private final BlockingQueue<Consumer<Machine<I>>> queue;
  private final Set<I> coalesced = ConcurrentHashMap.newKeySet();
  private final AtomicLong dropped = new AtomicLong();
  private volatile boolean closed;

  // Only the loop's thread uses these fields. They outlast a restart of that thread's body.
  private @Nullable Consumer<Machine<I>> taken;
  private boolean needsRecovery;

  /**
   * @param backlog the length of the queue from which droppable inputs are dropped
   * @param capacity the length at which the queue is full
   */
  public MonitorLoop(
      String owner, MonotonicClock clock, MetricsQueue metrics, int backlog, int capacity) {
    this.owner = owner;
    this.clock = clock;
    this.metrics = metrics;
    this.backlog = backlog;
    queue = new LinkedBlockingQueue<>(capacity);
  }

  public void feed(I input, Delivery delivery) {
    boolean coalesces = delivery == Delivery.COALESCED;
    if (closed || coalesces && !coalesced.add(input)) {
      return;
    }
    boolean queued = false;
    try {
      Consumer<Machine<I>> work =
          machine -> {
            if (coalesces) {
              coalesced.remove(input);
            }
            machine.step(input);
          };
      queued =
          delivery == Delivery.REQUIRED
              ? submit(work)
              : queue.size() < backlog && queue.offer(work);
      if (!queued) {
        dropped.incrementAndGet();
      }
    } finally {
      if (coalesces && !queued) {
        coalesced.remove(input);
      }
    }
  }

  /** Whether another input waits. Only the loop's thread can rely on a positive answer. */
  public boolean hasInputs() {
    return !queue.isEmpty();
  }

  /** Queues work for the loop's thread. Returns false if the loop is closed or stays full. */
  boolean submit(Consumer<Machine<I>> work) {
    try {
      // The first offer also succeeds on an interrupted thread.
      return !closed
          && (queue.offer(work) || queue.offer(work, FULL_WAIT_MILLIS, TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /**
   * Returns when the loop or its threads are closed. If it throws, call it again with the same
   * machine.
   */
  public void run(DaemonThreads threads, Machine<I> machine) {
    while (!closed && !threads.isClosed()) {
      try {
        recoverIfNeeded(machine);
        if (taken == null) {
          taken = queue.poll(machine.wakeAt() - clock.millis(), TimeUnit.MILLISECONDS);
        }
        Consumer<Machine<I>> work = taken;
        long lateMillis = clock.millis() - machine.wakeAt();
        if (lateMillis >= 0) {
          report(lateMillis);
          drive(machine, due -> due.wake(work == null));
        }
        if (work != null) {
          taken = null;
          drive(machine, work);
        }
      } catch (InterruptedException e) {
        log.debug("[{}] The monitor's thread was interrupted", owner);
      }
    }
  }

  private void report(long lateMillis) {
    if (lateMillis >= LATE_WARN_MILLIS) {
      log.warn(
          "[{}] The monitor ran {} ms late. Check for GC pauses and CPU starvation",
          owner,
          lateMillis);
    }
    long lost = dropped.getAndSet(0);
    if (lost > 0) {
      log.warn(
          "[{}] The monitor dropped {} inputs because its queue was full. Check for CPU starvation",
          owner,
          lost);
    }
    metrics.add(recorder -> recorder.monitorDelay(lateMillis));
  }

  private void drive(Machine<I> machine, Consumer<Machine<I>> work) {
    try {
      work.accept(machine);
    } catch (RuntimeException | Error e) {
      needsRecovery = true;
      recoverIfNeeded(machine);
      if (e instanceof OutOfMemoryError exhausted) {
        SupervisedThread.awaitMemory(exhausted);
      } else {
        logBug(e);
      }
    }
  }

  private void recoverIfNeeded(Machine<I> machine) {
    if (needsRecovery) {
      machine.recover();
      needsRecovery = false;
    }
  }

  /** Runs one action of a step. If it throws, the remaining actions still run. */
  public void guarded(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException e) {
      logBug(e);
    }
  }

  private void logBug(Throwable failure) {
    SupervisedThread.recordFailure(failure);
    if (!closed) {
      log.error("[{}] Internal error in the monitor. Please report this bug", owner, failure);
    }
  }

  boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    closed = true;
  }
}
