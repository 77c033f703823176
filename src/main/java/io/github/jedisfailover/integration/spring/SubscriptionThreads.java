package io.github.jedisfailover.integration.spring;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.util.CustomizableThreadCreator;

/**
 * Runs each subscription of a listener container on a thread of its own, which ends with it. That
 * thread is a daemon if the task executor's threads are, because it may be all that keeps an
 * application without a web server alive. Thread-safe.
 */
@NullMarked
final class SubscriptionThreads implements Executor {
  /** The container waits two seconds for its subscription by default. */
  private static final long PROBE_MILLIS = 250;

  private final CustomizableThreadCreator creator;
  private final Supplier<Executor> tasks;
  private final BooleanSupplier needed;
  private final Set<Thread> running = ConcurrentHashMap.newKeySet();

  /**
   * @param tasks supplies the container's task executor
   * @param needed returns false if the subscription belongs on the task executor, as in Spring
   */
  SubscriptionThreads(String container, Supplier<Executor> tasks, BooleanSupplier needed) {
    this.creator = new CustomizableThreadCreator(container + "-subscription-");
    this.tasks = tasks;
    this.needed = needed;
  }

  @Override
  public void execute(Runnable subscription) {
    if (!needed.getAsBoolean()) {
      tasks.get().execute(subscription);
      return;
    }
    Runnable decorated = decorate(subscription, tasks.get());
    Thread thread =
        creator.createThread(
            () -> {
              running.add(Thread.currentThread());
              try {
                decorated.run();
              } finally {
                running.remove(Thread.currentThread());
              }
            });
    thread.setDaemon(usesDaemons(tasks.get()));
    thread.start();
  }

  /** Messages are dispatched from the subscription, so listeners get their context from it. */
  private static Runnable decorate(Runnable subscription, Executor executor) {
    Object configured =
        executor instanceof SimpleAsyncTaskExecutor
            ? SpringMembers.SIMPLE_DECORATOR.of(executor)
            : executor instanceof ThreadPoolTaskExecutor
                ? SpringMembers.POOL_DECORATOR.of(executor)
                : Reflective.field(executor, "taskDecorator");
    return configured instanceof TaskDecorator decorator
        ? decorator.decorate(subscription)
        : subscription;
  }

  /** Only a task can tell, because many executors hide their thread factory. */
  private static boolean usesDaemons(Executor executor) {
    FutureTask<Boolean> probe = new FutureTask<>(() -> Thread.currentThread().isDaemon());
    try {
      executor.execute(probe);
      return probe.get(PROBE_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RejectedExecutionException | TimeoutException | ExecutionException e) {
      probe.cancel(false); // A busy executor must not delay the subscription.
    }
    return Thread.currentThread().isDaemon();
  }

  /** Ends a thread that sleeps for the container's recovery interval, as a thread pool would. */
  void interrupt() {
    running.forEach(Thread::interrupt);
  }
}
