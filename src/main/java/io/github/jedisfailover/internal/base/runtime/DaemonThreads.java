package io.github.jedisfailover.internal.base.runtime;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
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
  private static final long RETRY_MILLIS = 100;

  /** Starts threads for those who must not wait for the system. */
  private static final SharedThread STARTER =
      new SharedThread("starter", n -> log.error("internal error: {} threads were not started", n));

  private final String owner;
  private final List<Thread> threads = Collections.synchronizedList(new ArrayList<>());
  private final AtomicBoolean sharing = new AtomicBoolean(); // the threads of the whole JVM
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
    Thread thread = new Thread(() -> runAndForget(role, body), "ha-" + owner + "-" + role);
    thread.setDaemon(true);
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
    return start(role, () -> last(role, body));
  }

  private void last(String role, Runnable body) {
    WarnPace warnings = new WarnPace();
    boolean over = false;
    while (!over) {
      try {
        body.run();
        boolean interrupted = Thread.interrupted(); // first: closing interrupts once it is closed
        over = closed || !interrupted;
        if (!over && warnings.due()) {
          log.warn("[{}] thread {} was interrupted by other code and continues", owner, role);
        }
      } catch (RuntimeException | Error e) { // no memory, no thread, a class that is missing
        if (warnings.due()) {
          log.error("[{}] thread {} failed and is restarted", owner, role, e);
        }
        pause(RETRY_MILLIS);
        Thread.interrupted();
        over = closed;
      }
    }
  }

  /**
   * As {@link #startLasting}, for callers who must go on at once: another thread does it. When the
   * system has no thread to spare it is tried again until there is one or the owner closes.
   */
  public void startSoon(String role, Runnable body) {
    soon(
        () -> {
          try {
            startLasting(role, body);
          } catch (OutOfMemoryError e) {
            pause(RETRY_MILLIS);
            startSoon(role, body); // behind the others
          }
        });
  }

  /**
   * Starts threads for callers who must go on at once.
   *
   * @param starts does nothing else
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

  private void runAndForget(String role, Runnable body) {
    try {
      body.run();
    } catch (RuntimeException | Error e) {
      log.error("[{}] thread {} exited because of an internal error", owner, role, e);
    } finally {
      threads.remove(Thread.currentThread());
    }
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
