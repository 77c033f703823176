package io.github.jedisfailover.internal.client.pool.socket;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.Pauses;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedConnection;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/**
 * Closes the sockets of one client whose time-out is over.
 *
 * <p>A read that has a time-out costs Java three system calls: it tries, waits, and reads. Without
 * one it is a single call, and about a sixth of what a short command costs the client. So a thread
 * of ours knows the time, and wakes no more often than once per time-out.
 */
@NullMarked
public final class TimeoutWatch {
  private static final long LONGEST_NANOS = TimeUnit.HOURS.toNanos(1);
  private static final long REMIND_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final Set<WatchedSocket> open = ConcurrentHashMap.newKeySet();
  private final Set<SharedConnection> shared = ConcurrentHashMap.newKeySet();
  private volatile boolean started;
  private volatile Thread thread;
  private volatile long nextLook;
  private volatile int callMillis;
  private long remindedAt; // of the thread

  public void start(DaemonThreads threads) {
    threads.startLasting("timeouts", this::look);
    started = true;
  }

  /** The client's {@code callTimeout}. */
  int callMillis() {
    return callMillis;
  }

  public void callTimeout(Duration timeout) {
    callMillis = (int) timeout.toMillis();
  }

  /** Without its thread the system keeps the time. */
  boolean isStarted() {
    return started;
  }

  private void look() {
    Thread own = Thread.currentThread();
    thread = own;
    while (!own.isInterrupted()) {
      long now = MonotonicClock.SYSTEM.nanos();
      nextLook = now + LONGEST_NANOS; // first: what begins from here on and is due sooner wakes us
      long pause = remindIfDue(now);
      for (WatchedSocket socket : open) {
        pause = Math.min(pause, socket.closeIfDue(now));
      }
      nextLook = now + pause;
      LockSupport.parkNanos(this, pause);
      allowForPause(now + pause);
    }
  }

  /**
   * If this thread woke late, the readers were probably paused too, and their replies are there.
   */
  private void allowForPause(long planned) {
    long now = MonotonicClock.SYSTEM.nanos();
    long end = now + Pauses.graceNanos(now - planned);
    while (end - now > 0 && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(this, end - now);
      now = MonotonicClock.SYSTEM.nanos();
    }
  }

  /** Returns in how many nanoseconds again. */
  private long remindIfDue(long now) {
    if (remindedAt == 0 || now - remindedAt >= REMIND_NANOS) {
      remindedAt = now;
      shared.forEach(SharedConnection::remind);
    }
    return shared.isEmpty() ? LONGEST_NANOS : remindedAt + REMIND_NANOS - now;
  }

  /** Serves it on this thread, and has its callers reminded of their deadlines meanwhile. */
  public void serve(SharedConnection connection) {
    shared.add(connection);
    try {
      LockSupport.unpark(thread);
      connection.serve();
    } finally {
      shared.remove(connection);
    }
  }

  void add(WatchedSocket socket) {
    open.add(socket);
  }

  void remove(WatchedSocket socket) {
    open.remove(socket);
  }

  /** Something waits until then; said after the socket shows it. */
  void expect(long dueNanos) {
    if (nextLook - dueNanos > 0) {
      LockSupport.unpark(thread);
    }
  }
}
