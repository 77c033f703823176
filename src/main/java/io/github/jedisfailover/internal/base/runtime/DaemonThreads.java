package io.github.jedisfailover.internal.base.runtime;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Named daemon threads of one client or monitor. {@link #close()} interrupts them in reverse order
 * of their start and joins each for a bounded time.
 */
public final class DaemonThreads implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(DaemonThreads.class);
  private static final long JOIN_MILLIS = 2_000;

  /** Starts threads for those who must not wait for the system. */
  private static final SharedThread STARTER =
      new SharedThread(
          "starter", true, n -> log.error("internal error: {} threads were not started", n));

  private final String owner;
  private final List<SupervisedThread> threads = Collections.synchronizedList(new ArrayList<>());
  private final AtomicBoolean sharing = new AtomicBoolean(); // the threads of the whole JVM
  private final FailureStreak failedStarts = new FailureStreak();
  private volatile boolean closed;

  public DaemonThreads(String owner) {
    this.owner = owner;
  }

  public String owner() {
    return owner;
  }

  public boolean isClosed() {
    return closed;
  }

  /**
   * Starts {@code ha-<owner>-<role>}. The body ends by itself when its owner closes; a failure that
   * escapes it is a defect and logged as one.
   */
  public Thread start(String role, Runnable body) {
    return start(new SupervisedThread(this, role, body, false));
  }

  private Thread start(SupervisedThread thread) {
    share();
    threads.add(thread);
    boolean started = false;
    try {
      if (closed) {
        unshare();
        throw new IllegalStateException(owner + " is closed");
      }
      thread.start();
      started = true;
      return thread;
    } finally {
      if (!started) {
        threads.remove(thread);
      }
    }
  }

  /**
   * As {@link #start}, for a body that others rely on for as long as the owner lives: after a
   * failure that escapes it, or an interrupt by a listener or a library, it begins again.
   */
  public Thread startLasting(String role, Runnable body) {
    return start(new SupervisedThread(this, role, body, true));
  }

  /**
   * As {@link #startLasting}, for callers who must go on at once: another thread does it. When the
   * system has no thread to spare it is tried again until there is one or the owner closes.
   */
  public void startSoon(String role, Runnable body) {
    while (true) {
      try {
        soon(() -> startOrRecord(role, body));
        return;
      } catch (OutOfMemoryError e) {
        SupervisedThread.awaitMemory(e);
      }
    }
  }

  private void startOrRecord(String role, Runnable body) {
    try {
      if (!closed) {
        startLasting(role, body);
      }
    } catch (OutOfMemoryError e) {
      failedStarts.add(e, MonotonicClock.SYSTEM.millis());
      throw e;
    }
  }

  /**
   * Starts threads for callers who must go on at once.
   *
   * @param starts does nothing else, and runs again if it throws an {@code OutOfMemoryError}
   */
  public void soon(Runnable starts) {
    STARTER.later(
        () -> {
          try {
            starts.run();
          } catch (IllegalStateException e) {
            log.debug("[{}] closed while a thread was starting", owner);
          }
        });
  }

  private void share() {
    if (sharing.compareAndSet(false, true)) {
      try {
        Log.WRITER.enter();
      } finally {
        STARTER.enter(); // both, since both are left
      }
    }
  }

  private void unshare() {
    if (sharing.compareAndSet(true, false)) {
      STARTER.leave();
      Log.WRITER.leave();
    }
  }

  void forget(SupervisedThread ended) {
    threads.remove(ended);
  }

  /** Describes the threads that keep failing or cannot be started, for the health report. */
  public List<String> problems() {
    long now = MonotonicClock.SYSTEM.millis();
    List<String> problems = new ArrayList<>();
    new ArrayList<>(threads).forEach(thread -> thread.problem(now).ifPresent(problems::add));
    failedStarts
        .persistent(now)
        .ifPresent(e -> problems.add("No thread can be started (" + e + ")"));
    return problems;
  }

  /** Returns an executor whose threads have no owner, and exit after an idle second. */
  public static Executor temporary(String role) {
    return new ThreadPoolExecutor(
        0,
        Integer.MAX_VALUE,
        1,
        TimeUnit.SECONDS,
        new SynchronousQueue<>(),
        work -> {
          Thread thread = new Thread(null, work, "ha-" + role, 0, false);
          thread.setContextClassLoader(DaemonThreads.class.getClassLoader());
          thread.setDaemon(true);
          return thread;
        });
  }

  /** Returns an unstarted thread without an owner, for work that closing must not wait for. */
  public static Thread unowned(String role, Runnable work) {
    Thread thread = new Thread(work, "ha-" + role);
    thread.setDaemon(true);
    return thread;
  }

  /** Waits, as {@code Thread.sleep}. Returns {@code false} and keeps the flag if interrupted. */
  public static boolean pause(long millis) {
    try {
      Thread.sleep(millis);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public void close() {
    closed = true;
    List<Thread> ending = new ArrayList<>(threads);
    Collections.reverse(ending);
    ending.forEach(Thread::interrupt);
    for (Thread thread : ending) {
      join(thread);
    }
    unshare(); // last: what was said until now is written
  }

  private void join(Thread thread) {
    if (thread == Thread.currentThread()) {
      return; // a listener may close its own client
    }
    try {
      thread.join(JOIN_MILLIS);
      if (thread.isAlive()) {
        log.warn("[{}] thread {} did not stop within {} ms", owner, thread.getName(), JOIN_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
