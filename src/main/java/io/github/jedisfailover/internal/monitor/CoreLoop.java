package io.github.jedisfailover.internal.monitor;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.InterruptFlag;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.SupervisedThread;
import io.github.jedisfailover.internal.base.runtime.WarnPace;
import io.github.jedisfailover.internal.monitor.MonitorLoop.Delivery;
import io.github.jedisfailover.internal.monitor.core.SentinelCore;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.MonitorCore;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.metrics.MeterDefinition;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The one thread that owns the core. Inputs wait in a bounded queue and get the time at which they
 * are processed. A due tick goes first, and after a pause there is exactly one: the core measures
 * the gap and discounts it before it judges anything that came in meanwhile.
 *
 * <p>A failover waits for whatever this thread waits for: nothing that it calls logs by itself,
 * starts a thread or runs code of the application's. The disk is the exception, as a vote is stored
 * before it is told.
 */
final class CoreLoop implements MonitorLoop.Machine<CoreInput>, AutoCloseable {
  private static final Log log = Log.of(CoreLoop.class);
  private static final int CAPACITY = 10_000;
  private static final long SAVE_AT_CLOSE_MILLIS = 5_000;
  private static final CoreInput PERSIST_FAILED = new CoreInput.PersistFailed();

  /** For those that ask without waiting for this thread. */
  private static final long GLIMPSE_MILLIS = 500;

  private final String owner;
  private final MonitorCore core;
  private final MonotonicClock clock;
  private final MetricsQueue figures;
  private final MonitorLoop<CoreInput> loop;
  private final Lock saving = new ReentrantLock();

  private final WarnPace storeWarnings = new WarnPace();
  private ActionSink sink; // set before the thread starts
  private boolean glimpsesEnabled; // set before the thread starts
  private long storeFailures;
  private long glimpsedAt;
  private volatile CoreView glimpse;
  private long tickAt;

  CoreLoop(String owner, MonitorCore core, MonotonicClock clock, FailoverMetrics metrics) {
    this.owner = owner;
    this.core = core;
    this.clock = clock;
    this.figures = new MetricsQueue(metrics);
    this.loop = new MonitorLoop<>(owner, clock, figures, CAPACITY, CAPACITY);
  }

  /** Keeps {@link #glimpse} up to date, which costs time for each group. Call before the start. */
  void enableGlimpses() {
    glimpsesEnabled = true;
  }

  void start(DaemonThreads threads, ActionSink sink) {
    this.sink = sink;
    figures.start(threads);
    threads.startLasting(
        "core",
        () -> {
          tickAt = clock.millis();
          loop.run(threads, this);
        });
  }

  /**
   * Hands an input to the core. With a full queue hints, hellos and INFO are dropped, as they come
   * again, and other inputs wait for a bounded time: no link is ever held up for good.
   */
  void feed(CoreInput input) {
    boolean repeats = input instanceof CoreInput.HelloHeard || input instanceof CoreInput.InfoRead;
    Delivery delivery = repeats ? Delivery.DROPPABLE : Delivery.REQUIRED;
    loop.feed(input, input instanceof CoreInput.Hint ? Delivery.COALESCED : delivery);
  }

  /**
   * What the core would tell now. Waits for a place in the queue, for a bounded time; fails without
   * one, or if the loop is closed.
   */
  CompletableFuture<CoreView> view() {
    CompletableFuture<CoreView> result = new CompletableFuture<>();
    boolean taken = loop.submit(any -> complete(result));
    if (!taken) {
      result.completeExceptionally(
          new IllegalStateException("The monitor is closed or not responding"));
    }
    return result;
  }

  /** As {@link #view}, for whoever carries out an action: on this loop's own thread. */
  CoreView ownView() {
    return core.view(clock.millis());
  }

  /** What the core told less than a second ago while the loop runs; {@code null} at first. */
  CoreView glimpse() {
    return glimpse;
  }

  private void look() {
    long now = clock.millis();
    if (glimpse == null || now - glimpsedAt >= GLIMPSE_MILLIS) {
      glimpse = core.view(now);
      glimpsedAt = now;
    }
  }

  private void complete(CompletableFuture<CoreView> result) {
    try {
      result.complete(ownView());
    } catch (RuntimeException | Error e) {
      result.completeExceptionally(e);
      throw e;
    }
  }

  @Override
  public long wakeAt() {
    return tickAt;
  }

  @Override
  public void wake(boolean idle) {
    long now = clock.millis();
    long next = tickAt + SentinelCore.TICK_MILLIS;
    tickAt = next > now ? next : now + SentinelCore.TICK_MILLIS;
    loop.guarded(() -> step(new CoreInput.Tick()));
    if (glimpsesEnabled) {
      look();
    }
  }

  /** As {@link FailoverMetrics#measured}. Never blocks. */
  void measured(MeterDefinition meter, long amount, String... tags) {
    figures.measured(meter, amount, tags);
  }

  @Override
  public void step(CoreInput input) {
    List<CoreAction> actions = decide(input);
    boolean failed = false;
    int next = 0;
    // The core issues an action only once, so a lack of memory must delay it like a GC pause.
    while (next < actions.size()) {
      CoreAction action = actions.get(next);
      try {
        if (action instanceof CoreAction.Persist persist) {
          failed |= !stored(persist);
        } else if (!failed || !action.needsDisk()) {
          // the barrier: what follows a failed write and depends on it is never carried out
          loop.guarded(() -> sink.carryOut(action));
        }
        next++;
      } catch (OutOfMemoryError e) {
        SupervisedThread.awaitMemory(e);
      }
    }
    if (failed && !(input instanceof CoreInput.PersistFailed)) {
      step(PERSIST_FAILED);
    }
  }

  /** Many inputs come only once, and are retried. An operator's command must not run twice. */
  private List<CoreAction> decide(CoreInput input) {
    while (true) {
      try {
        return core.step(input, clock.millis());
      } catch (OutOfMemoryError e) {
        if (input instanceof CoreInput.Operator) {
          throw e;
        }
        SupervisedThread.awaitMemory(e);
      }
    }
  }

  private boolean stored(CoreAction.Persist persist) {
    saving.lock();
    try {
      if (loop.isClosed()) {
        return false;
      }
      sink.store(persist.state());
      return true;
    } catch (IOException | RuntimeException e) {
      storeFailures++;
      if (loop.isClosed()) {
        return false; // closing interrupts the write
      }
      if (storeWarnings.due(clock.millis())) {
        log.warn(
            "[{}] Cannot save the monitor's state ({} failures so far): {}. The monitor"
                + " does not vote until the state can be written",
            owner,
            storeFailures,
            e.toString());
      }
      return false;
    } finally {
      saving.unlock();
    }
  }

  /**
   * Takes no more inputs, and waits a bounded time for a save in progress. The thread is then ended
   * by its {@link DaemonThreads} with an interrupt, which would abort that save.
   */
  @Override
  public void close() {
    close(SAVE_AT_CLOSE_MILLIS);
  }

  void close(long saveMillis) {
    loop.close();
    boolean interrupted = InterruptFlag.putAside();
    try {
      if (saving.tryLock(saveMillis, TimeUnit.MILLISECONDS)) {
        saving.unlock();
      }
    } catch (InterruptedException e) {
      interrupted = true;
    } finally {
      InterruptFlag.restore(interrupted);
    }
  }
}
