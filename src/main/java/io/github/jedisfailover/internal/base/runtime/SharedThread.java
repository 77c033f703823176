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

/**
 * One thread of the whole JVM that does, in order, what others must not wait for. It lives as long
 * as there is a client or monitor: it would hold the classes of an application that was taken down.
 * Thread-safe.
 */
@NullMarked
final class SharedThread {
  private static final int CAPACITY = 10_000;

  /** How long the last one that closes waits for what is left. */
  private static final long LAST_MILLIS = 1_000;

  private final String name;
  private final LongConsumer onDropped;
  private final AtomicLong dropped = new AtomicLong();
  private final ReentrantLock lock = new ReentrantLock();
  private int users; // under the lock
  private volatile Thread thread;
  private volatile ThreadPoolExecutor worker; // null while nobody needs it

  /** Tells what was dropped behind what was waiting then, or if that never ends, now and then. */
  private final class Worker extends ThreadPoolExecutor {
    Worker() {
      super(
          1,
          1,
          0,
          TimeUnit.MILLISECONDS,
          new ArrayBlockingQueue<>(CAPACITY),
          SharedThread.this::made);
    }

    @Override
    protected void afterExecute(Runnable work, Throwable failure) {
      if (dropped.get() > (getQueue().isEmpty() ? 0 : CAPACITY)) {
        onDropped.accept(dropped.getAndSet(0));
      }
    }
  }

  /**
   * @param onDropped told on this thread how much did not fit into the queue
   */
  SharedThread(String name, LongConsumer onDropped) {
    this.name = name;
    this.onDropped = onDropped;
  }

  /** Without the thread locals and the class loader of whoever comes first: it outlives them. */
  private Thread made(Runnable work) {
    Thread made = new Thread(null, work, "ha-" + name, 0, false);
    made.setContextClassLoader(SharedThread.class.getClassLoader());
    made.setDaemon(true);
    thread = made;
    return made;
  }

  /** Somebody begins who needs it. */
  void enter() {
    lock.lock();
    try {
      users++;
      if (worker == null) {
        Worker next = new Worker();
        next.prestartCoreThread(); // else the first caller of later() would start it
        worker = next;
      }
    } finally {
      lock.unlock();
    }
  }

  /** Who entered ends; the last one waits for what is left, but not for long. */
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
        last.awaitTermination(LAST_MILLIS, TimeUnit.MILLISECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  boolean isCurrent() {
    return Thread.currentThread() == thread;
  }

  /** Never waits, but while nobody has entered: then the caller does it. */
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

  /** Waits until all is done that was asked for until now, but not for longer than this. */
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
