package io.github.jedisfailover.internal.base.runtime;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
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
  private final boolean retries;
  private final LongConsumer onDropped;
  private final AtomicLong dropped = new AtomicLong();
  private final ReentrantLock lock = new ReentrantLock();
  private int users; // under the lock
  private volatile @Nullable Thread thread;
  private volatile @Nullable Worker worker; // null while there are no users

  /** An executor would replace a failed thread, which is impossible while memory is exhausted. */
  private final class Worker implements Runnable {
    final BlockingQueue<Runnable> queue = new ArrayBlockingQueue<>(CAPACITY);
    final CountDownLatch ended = new CountDownLatch(1);
    volatile boolean stopping;
    private @Nullable Runnable current;

    @Override
    public void run() {
      boolean more = true;
      Throwable failure = null;
      while (more) {
        try {
          Throwable last = failure;
          failure = null;
          if (last instanceof OutOfMemoryError) {
            postpone();
          } else if (last != null && !(last instanceof InterruptedException)) {
            report(last);
          }
          more = runNext();
        } catch (Throwable e) {
          failure = e;
        }
      }
      ended.countDown();
    }

    /** Reports dropped tasks when the queue is empty, or at intervals if it never becomes empty. */
    private boolean runNext() throws InterruptedException {
      Runnable task = stopping ? queue.poll() : queue.take();
      if (task == null) {
        return false;
      }
      current = task;
      task.run();
      current = null;
      if (dropped.get() > (queue.isEmpty() ? 0 : CAPACITY)) {
        onDropped.accept(dropped.getAndSet(0));
      }
      return true;
    }

    /** Bypasses the logger, which may be what has failed. */
    private void report(Throwable failure) {
      current = null;
      Thread own = Thread.currentThread();
      try {
        own.getUncaughtExceptionHandler().uncaughtException(own, failure);
      } catch (RuntimeException | Error ignored) {
        // The JVM also ignores a failure of this handler.
      }
    }

    private void postpone() throws InterruptedException {
      Runnable failed = current;
      if (failed != null && retries && !stopping && !queue.offer(failed)) {
        dropped.incrementAndGet();
      }
      current = null;
      if (failed == null || retries) {
        Thread.sleep(SupervisedThread.RETRY_MILLIS);
      }
    }
  }

  /**
   * Creates the instance without starting the thread.
   *
   * @param retries whether a task that runs out of memory is queued again
   * @param onDropped receives, on this thread, the number of tasks that did not fit into the queue
   */
  SharedThread(String name, boolean retries, LongConsumer onDropped) {
    this.retries = retries;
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
        newThread(next).start();
        worker = next;
      }
    } finally {
      lock.unlock();
    }
  }

  /** Unregisters a user. The last one stops the thread, and waits briefly for remaining tasks. */
  void leave() {
    Worker last = null;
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
      last.stopping = true;
      last.queue.offer(() -> {}); // This wakes an idle thread.
      try {
        last.ended.await(DRAIN_MILLIS, TimeUnit.MILLISECONDS);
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
    Worker now = worker;
    if (now == null) {
      work.run();
    } else if (!now.queue.offer(work)) {
      dropped.incrementAndGet();
    } else if (now.stopping && now.queue.remove(work)) {
      work.run();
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
