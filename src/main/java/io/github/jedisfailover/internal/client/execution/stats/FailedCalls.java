package io.github.jedisfailover.internal.client.execution.stats;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.WarnPace;
import io.github.jedisfailover.internal.base.text.GroupName;
import io.github.jedisfailover.internal.client.pool.socket.TimeoutWatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the most recent failed calls of one client, and logs failures: the first at once, and those
 * that follow soon after it as a count, within a minute. Thread-safe.
 */
@NullMarked
final class FailedCalls {
  private static final int CAPACITY = 20;
  private static final Log log = Log.of(CallWatch.class);

  private final String client;
  private final MonotonicClock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final Deque<CallWatch.Failed> last = new ArrayDeque<>(); // under the lock
  private final WarnPace pace = new WarnPace();
  private volatile long unlogged; // written under the lock
  private long latestNanos; // under the lock
  private volatile @Nullable TimeoutWatch watch;

  FailedCalls(String client, MonotonicClock clock) {
    this.client = client;
    this.clock = clock;
  }

  void reportOn(TimeoutWatch timers) {
    watch = timers;
    timers.addTimer(now -> logIfDue());
  }

  void add(CallWatch.Failed failed) {
    lock.lock();
    try {
      if (last.size() == CAPACITY) {
        last.removeFirst();
      }
      last.addLast(failed);
      latestNanos = clock.nanos();
      unlogged++;
      long wait = logIfDue();
      TimeoutWatch timers = watch;
      if (unlogged == 1 && timers != null) {
        timers.expect(latestNanos + wait);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Returns the nanoseconds until the next report, or {@code Long.MAX_VALUE} if none is needed. */
  private long logIfDue() {
    if (unlogged == 0) {
      return Long.MAX_VALUE;
    }
    long now = clock.millis();
    if (!pace.due(now)) {
      return TimeUnit.MILLISECONDS.toNanos(pace.millisUntilDue(now));
    }
    logRemaining();
    return Long.MAX_VALUE;
  }

  /** Logs the count at the end of an outage, unless all failures are older than the outage. */
  void logIfAnySince(long nanos) {
    lock.lock();
    try {
      if (latestNanos - nanos >= 0) {
        logRemaining();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Logs the remaining count, regardless of the rate limit. */
  void logRemaining() {
    lock.lock();
    try {
      if (unlogged > 0) {
        logFailures();
      }
    } finally {
      lock.unlock();
    }
  }

  private void logFailures() {
    log.warn(
        "[{}] failed calls since the last report: {}. Latest failure: {}",
        client,
        unlogged,
        GroupName.omit(client, String.valueOf(last.getLast().text())));
    unlogged = 0;
  }

  /** Returns the recent failures, oldest first. */
  List<CallWatch.Failed> last() {
    lock.lock();
    try {
      return new ArrayList<>(last);
    } finally {
      lock.unlock();
    }
  }
}
