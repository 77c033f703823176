package io.github.jedisfailover.internal.client.execution.stats;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.WarnPace;
import io.github.jedisfailover.internal.base.text.GroupName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the most recent failed calls of one client, and logs failures: the first at once, and those
 * that follow soon after it as a count. Thread-safe.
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
  private long unlogged; // under the lock

  FailedCalls(String client, MonotonicClock clock) {
    this.client = client;
    this.clock = clock;
  }

  void add(CallWatch.Failed failed) {
    lock.lock();
    try {
      if (last.size() == CAPACITY) {
        last.removeFirst();
      }
      last.addLast(failed);
      unlogged++;
      if (pace.due(clock.millis())) {
        logFailures();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Logs the remaining count when an outage has ended or the client closes. */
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
