package io.github.jedisfailover.integration.spring;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import reactor.core.scheduler.Schedulers;

/**
 * The threads of the reactive cache, which start on demand. The application's code may block, or
 * wait for another write, so it runs neither on the writers nor on the timer. Thread-safe.
 */
@NullMarked
final class CacheThreads {
  static final int WRITERS = 32;

  private static final int CALLERS = 4;
  private static final int MAX_CALLERS = 1_000;
  private static final Duration STALL = Duration.ofMillis(10);

  private final ThreadPoolExecutor writers = pool("writer", WRITERS, WRITERS);
  private final ThreadPoolExecutor callers = pool("caller", CALLERS, MAX_CALLERS);
  private final ScheduledExecutorService timer = newTimer();
  private final AtomicBoolean watching = new AtomicBoolean();

  private record Continuation(Runnable code, long queuedNanos) implements Runnable {
    @Override
    public void run() {
      code.run();
    }
  }

  CacheThreads() {
    // The queue is unbounded, so tasks are rejected only after the shutdown.
    callers.setRejectedExecutionHandler((task, pool) -> task.run());
  }

  private static ThreadPoolExecutor pool(String role, int size, int maxSize) {
    ThreadPoolTaskExecutor pool = new ThreadPoolTaskExecutor();
    pool.setThreadFactory(named(role));
    pool.setCorePoolSize(size);
    pool.setMaxPoolSize(maxSize);
    pool.setAllowCoreThreadTimeOut(true);
    pool.initialize();
    return pool.getThreadPoolExecutor();
  }

  private static ScheduledExecutorService newTimer() {
    ThreadPoolTaskScheduler timer = new ThreadPoolTaskScheduler();
    timer.setThreadFactory(named("timer"));
    timer.setRemoveOnCancelPolicy(true);
    timer.setRejectedExecutionHandler((task, stopped) -> {});
    timer.initialize();
    return timer.getScheduledExecutor();
  }

  /** Reads Reactor's clock, which is monotonic for this unit. */
  static long nanos() {
    return Schedulers.immediate().now(TimeUnit.NANOSECONDS);
  }

  private static ThreadFactory named(String role) {
    CustomizableThreadFactory threads =
        new CustomizableThreadFactory("ha-reactive-cache-" + role + "-");
    threads.setDaemon(true);
    return threads;
  }

  void write(Runnable task) {
    writers.execute(task);
  }

  Future<?> schedule(Duration delay, Runnable task) {
    return timer.schedule(task, TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS);
  }

  /** Runs the application's code. A few threads suffice unless it blocks them. */
  void resume(Runnable code) {
    callers.execute(new Continuation(code, nanos()));
    watchCallers();
  }

  private void watchCallers() {
    if (!callers.getQueue().isEmpty() && !watching.getAndSet(true)) {
      schedule(STALL, this::addCallersIfStalled);
    }
  }

  private void addCallersIfStalled() {
    watching.set(false);
    int size = callers.getPoolSize();
    if (callers.getQueue().peek() instanceof Continuation oldest
        && nanos() - oldest.queuedNanos() >= STALL.toNanos()
        && callers.getActiveCount() >= size) {
      // Raising the core size starts the threads, which then stay until they are idle.
      callers.setCorePoolSize(Math.min(size + CALLERS, MAX_CALLERS));
      callers.setCorePoolSize(CALLERS);
    }
    watchCallers();
  }

  /** Drops the queued writes. The callers still receive their results. */
  void shutdown() {
    writers.shutdownNow();
    timer.shutdownNow();
    callers.shutdown();
  }
}
