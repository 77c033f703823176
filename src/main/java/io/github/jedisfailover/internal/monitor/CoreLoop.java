package io.github.jedisfailover.internal.monitor;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.WarnPace;
import io.github.jedisfailover.internal.monitor.core.SentinelCore;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.MonitorCore;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.metrics.MeterDefinition;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The one thread that owns the core. Inputs wait in a bounded queue and get the time at which they
 * are processed. A due tick goes first, and after a pause there is exactly one: the core measures
 * the gap and discounts it before it judges anything that came in meanwhile.
 *
 * <p>A failover waits for whatever this thread waits for: nothing that it calls logs by itself,
 * starts a thread or runs code of the application's. The disk is the exception, as a vote is stored
 * before it is told.
 */
final class CoreLoop implements AutoCloseable {
  private static final Log log = Log.of(CoreLoop.class);
  private static final int CAPACITY = 10_000;

  private static final long FULL_WAIT_MILLIS = 1_000;
  private static final long LATE_WARN_MILLIS = 1_000;

  /** For those that ask without waiting for this thread. */
  private static final long GLIMPSE_MILLIS = 500;

  private final String owner;
  private final MonitorCore core;
  private final MonotonicClock clock;
  private final MetricsQueue figures;
  private final BlockingQueue<Runnable> queue = new ArrayBlockingQueue<>(CAPACITY);
  private final Set<CoreInput.Hint> pendingHints = ConcurrentHashMap.newKeySet();
  private final AtomicLong dropped = new AtomicLong();

  private final WarnPace storeWarnings = new WarnPace();
  private ActionSink sink; // set before the thread starts
  private boolean glimpsesEnabled; // set before the thread starts
  private long storeFailures;
  private long glimpsedAt;
  private volatile CoreView glimpse;
  private volatile boolean closed;

  CoreLoop(String owner, MonitorCore core, MonotonicClock clock, FailoverMetrics metrics) {
    this.owner = owner;
    this.core = core;
    this.clock = clock;
    this.figures = new MetricsQueue(metrics);
  }

  /** Keeps {@link #glimpse} up to date, which costs time for each group. Call before the start. */
  void enableGlimpses() {
    glimpsesEnabled = true;
  }

  void start(DaemonThreads threads, ActionSink sink) {
    this.sink = sink;
    figures.start(threads);
    threads.startLasting("core", this::run);
  }

  /**
   * Hands an input to the core. With a full queue hellos and INFO are dropped, as they come again,
   * and other inputs wait for a bounded time: no link is ever held up for good.
   */
  void feed(CoreInput input) {
    if (closed) {
      return;
    }
    if (input instanceof CoreInput.Hint hint && !pendingHints.add(hint)) {
      return; // callers fail by the thousand: one look answers them all
    }
    Runnable work = () -> process(input);
    boolean repeats = input instanceof CoreInput.HelloHeard || input instanceof CoreInput.InfoRead;
    if (!(repeats ? queue.offer(work) : offerPatiently(work))) {
      if (input instanceof CoreInput.Hint hint) {
        pendingHints.remove(hint);
      }
      dropped.incrementAndGet();
    }
  }

  private boolean offerPatiently(Runnable work) {
    try {
      return queue.offer(work, FULL_WAIT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /**
   * What the core would tell now. Waits for a place in the queue, for a bounded time; fails without
   * one, or if the loop is closed.
   */
  CompletableFuture<CoreView> view() {
    CompletableFuture<CoreView> result = new CompletableFuture<>();
    boolean taken = !closed && offerPatiently(() -> complete(result));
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
    } catch (RuntimeException e) {
      result.completeExceptionally(e);
      throw e;
    }
  }

  private void run() {
    long due = clock.millis();
    while (!closed) {
      long now = clock.millis();
      if (now >= due) {
        tick(now - due);
        long next = due + SentinelCore.TICK_MILLIS;
        due = next > now ? next : now + SentinelCore.TICK_MILLIS;
      } else if (!processOne(due - now)) {
        return;
      }
    }
  }

  private void tick(long lateMillis) {
    if (lateMillis >= LATE_WARN_MILLIS) {
      log.warn(
          "[{}] The monitor ran {} ms late. Check for GC pauses and CPU starvation",
          owner,
          lateMillis);
    }
    long lost = dropped.getAndSet(0);
    if (lost > 0) {
      log.warn(
          "[{}] The monitor dropped {} inputs because its queue was full. Check for CPU"
              + " starvation",
          owner,
          lost);
    }
    figures.add(metrics -> metrics.monitorDelay(lateMillis));
    guarded(() -> step(new CoreInput.Tick()));
    if (glimpsesEnabled) {
      guarded(this::look);
    }
  }

  /** As {@link FailoverMetrics#measured}. Never blocks. */
  void measured(MeterDefinition meter, long amount, String... tags) {
    figures.add(metrics -> metrics.measured(meter, amount, tags));
  }

  private boolean processOne(long waitMillis) {
    try {
      Runnable work = queue.poll(waitMillis, TimeUnit.MILLISECONDS);
      if (work != null) {
        guarded(work);
      }
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void process(CoreInput input) {
    if (input instanceof CoreInput.Hint hint) {
      pendingHints.remove(hint);
    }
    step(input);
  }

  private void step(CoreInput input) {
    List<CoreAction> actions = core.step(input, clock.millis());
    boolean failed = false;
    for (CoreAction action : actions) {
      if (action instanceof CoreAction.Persist persist) {
        failed |= !stored(persist);
      } else if (!failed || !action.needsDisk()) {
        // the barrier: what follows a failed write and depends on it is never carried out
        guarded(() -> sink.carryOut(action));
      }
    }
    if (failed && !(input instanceof CoreInput.PersistFailed)) {
      step(new CoreInput.PersistFailed());
    }
  }

  private boolean stored(CoreAction.Persist persist) {
    try {
      sink.store(persist.state());
      return true;
    } catch (IOException | RuntimeException e) {
      storeFailures++;
      if (closed) {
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
    }
  }

  /** One failed step must not end the thread: the monitor would be blind without a sign of it. */
  private void guarded(Runnable work) {
    try {
      work.run();
    } catch (RuntimeException e) {
      if (!closed) {
        log.error("[{}] Internal error in the monitor. Please report this bug", owner, e);
      }
    }
  }

  /** Takes no more inputs; the thread itself is ended by its {@link DaemonThreads}. */
  @Override
  public void close() {
    closed = true;
  }
}
