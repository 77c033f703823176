package io.github.jedisfailover.internal.client.pool.socket;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedConnection;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Closes the sockets of one client whose timeout has expired.
 *
 * <p>A read with a socket timeout costs Java three system calls: it tries, polls and reads. Without
 * one it takes a single call, which saves about a sixth of the client's cost for a short command.
 * One thread therefore enforces all timeouts, and usually wakes once per timeout.
 */
@NullMarked
public final class TimeoutWatch {
  private static final long LONGEST_NANOS = TimeUnit.HOURS.toNanos(1);
  private static final long REMIND_NANOS = SharedConnection.REMIND_NANOS;

  private final Set<WatchedSocket> open = ConcurrentHashMap.newKeySet();
  private final Set<SharedConnection> shared = ConcurrentHashMap.newKeySet();
  private final Set<Timer> timers = ConcurrentHashMap.newKeySet();
  private volatile @Nullable DaemonThreads starter;
  private volatile @Nullable Thread thread;
  private volatile long nextCheck;
  private volatile int callMillis;
  private volatile int checkMillis;
  private long remindedAt; // Only used by the watching thread.

  /** A check that runs on the watching thread, and therefore must not block. */
  public interface Timer {
    /**
     * Returns the nanoseconds until the next check, or {@code Long.MAX_VALUE} if none is needed.
     */
    long check(long now);
  }

  public void addTimer(Timer timer) {
    timers.add(timer);
  }

  public void removeTimer(Timer timer) {
    timers.remove(timer);
  }

  /**
   * Starts a thread for a timer's blocking work. Returns false if the client is closed, or no
   * thread is available.
   */
  public boolean tryStart(String role, Runnable work) {
    DaemonThreads threads = starter;
    if (threads == null) {
      return false;
    }
    try {
      threads.start(role, work);
      return true;
    } catch (IllegalStateException | OutOfMemoryError e) {
      return false;
    }
  }

  public void start(DaemonThreads threads) {
    threads.startLasting("timeouts", this::run);
    starter = threads;
  }

  /** The client's {@code callTimeout}. */
  int callMillis() {
    return callMillis;
  }

  /** Returns the limit for each reply in a connection check; 0 for the socket timeout. */
  public int checkMillis() {
    return checkMillis;
  }

  public void checkMillis(int millis) {
    checkMillis = millis;
  }

  public void callTimeout(Duration timeout) {
    callMillis = (int) timeout.toMillis();
  }

  /** Until the thread has started, sockets use their own timeouts. */
  boolean isStarted() {
    return starter != null;
  }

  private void run() {
    Thread own = Thread.currentThread();
    thread = own;
    long planned = MonotonicClock.SYSTEM.nanos();
    while (!own.isInterrupted()) {
      long now = MonotonicClock.SYSTEM.nanos();
      // Set it first, so that an earlier deadline wakes this thread.
      nextCheck = now + LONGEST_NANOS;
      long pause = remindIfDue(now);
      for (WatchedSocket socket : open) {
        pause = Math.min(pause, socket.closeIfDue(now, now - planned));
      }
      for (Timer timer : timers) {
        pause = Math.min(pause, timer.check(now));
      }
      planned = now + pause;
      nextCheck = planned;
      LockSupport.parkNanos(this, planned - MonotonicClock.SYSTEM.nanos());
    }
  }

  /**
   * Wakes the callers of shared connections if that is due, and returns the nanoseconds until the
   * next time.
   */
  private long remindIfDue(long now) {
    if (remindedAt == 0 || now - remindedAt >= REMIND_NANOS) {
      remindedAt = now;
      shared.forEach(SharedConnection::remind);
    }
    return shared.isEmpty() ? LONGEST_NANOS : remindedAt + REMIND_NANOS - now;
  }

  /**
   * Serves a shared connection on this thread, and meanwhile wakes its callers near their
   * deadlines.
   */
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

  /** Announces a deadline, which the socket or timer must already have stored. */
  public void expect(long dueNanos) {
    if (nextCheck - dueNanos > 0) {
      LockSupport.unpark(thread);
    }
  }
}
