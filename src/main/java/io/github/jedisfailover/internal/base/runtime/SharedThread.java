package io.github.jedisfailover.internal.base.runtime;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A JVM-wide thread that runs, in order, the tasks that other threads must not wait for. It lives
 * only while a client or monitor exists, because it would otherwise retain the classes of an
 * undeployed application. Thread-safe.
 */
@NullMarked
final class SharedThread {
  private static final int CAPACITY = 10_000;

  /** How long the last user waits for the remaining tasks when it leaves. */
  private static final long DRAIN_MILLIS = 1_000;

  private final String name;
  private final LongConsumer onDropped;
  private final AtomicLong dropped = new AtomicLong();
  private final ReentrantLock lock = new ReentrantLock();
  private int users; // under the lock
  private volatile @Nullable Thread thread;
  private volatile @Nullable ThreadPoolExecutor worker; // null while there are no users

  /** Reports dropped tasks when the queue is empty, or at intervals if it never becomes empty. */
  private final class Worker extends ThreadPoolExecutor {
    Worker() {
      super(
          1,
          1,
          0,
          TimeUnit.MILLISECONDS,
          new ArrayBlockingQueue<>(CAPACITY),
          SharedThread.this::newThread);
    }

    @Override
    protected void afterExecute(Runnable work, Throwable failure) {
      if (dropped.get() > (getQueue().isEmpty() ? 0 : CAPACITY)) {
        onDropped.accept(dropped.getAndSet(0));
      }
    }
  }

  /**
   * Creates the instance without starting the thread.
   *
   * @param onDropped receives, on this thread, the number of tasks that did not fit into the queue
   */
  SharedThread(String name, LongConsumer onDropped) {
    this.name = name;
    this.onDropped = onDropped;
  }

  /** The thread outlives its first user, so it inherits neither thread locals nor class loader. */
  private Thread newThread(Runnable work) {
    Thread created = new Thread(null, work, "ha-" + name, 0, false);
    created.setContextClassLoader(SharedThread.class.getClassLoader());
    created.setDaemon(true);
    thread = created;
    return created;
  }

  /** Registers a user. The first one starts the thread. */
  void enter() {
    lock.lock();
    try {
      users++;
      if (worker == null) {
        Worker next = new Worker();
        next.prestartCoreThread(); // Otherwise the first caller of later() would start it.
        worker = next;
      }
    } finally {
      lock.unlock();
    }
  }

  /** Unregisters a user. The last one stops the thread, and waits briefly for remaining tasks. */
  void leave() {
    ThreadPoolExecutor last = null;
    lock.lock();
    try {
      users--;
      if (users == 0) {
        last = worker;
        worker = null;
      }
    } finally {
      lock.unlock();
    }
    if (last != null) {
      last.shutdown();
      try {
        last.awaitTermination(DRAIN_MILLIS, TimeUnit.MILLISECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  boolean isCurrent() {
    return Thread.currentThread() == thread;
  }

  /** Queues a task without blocking. If the thread has no users, the caller runs the task. */
  void later(Runnable work) {
    ThreadPoolExecutor now = worker;
    if (now == null) {
      work.run();
      return;
    }
    try {
      now.execute(work);
    } catch (RejectedExecutionException e) {
      if (now.isShutdown()) {
        work.run();
      } else {
        dropped.incrementAndGet();
      }
    }
  }

  /** Waits at most this long until all tasks queued so far have run. */
  void flush(long millis) {
    CountDownLatch done = new CountDownLatch(1);
    later(done::countDown);
    try {
      done.await(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
