package io.github.jedisfailover.internal.client.execution.stats;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.WarnPace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;

/**
 * The calls of one client that failed last, and the log of all of them: the first one at once,
 * those that follow it soon together. Thread-safe.
 */
@NullMarked
final class FailedCalls {
  private static final int MOST = 20;
  private static final Log log = Log.of(CallWatch.class);

  private final String client;
  private final MonotonicClock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final Deque<CallWatch.Failed> last = new ArrayDeque<>(); // under the lock
  private final WarnPace pace = new WarnPace(); // under the lock
  private long untold; // under the lock

  FailedCalls(String client, MonotonicClock clock) {
    this.client = client;
    this.clock = clock;
  }

  void add(CallWatch.Failed failed) {
    lock.lock();
    try {
      if (last.size() == MOST) {
        last.removeFirst();
      }
      last.addLast(failed);
      untold++;
      if (pace.due(clock.millis())) {
        tell();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Once it is over, or nothing more will come. */
  void tellRest() {
    lock.lock();
    try {
      if (untold > 0) {
        tell();
      }
    } finally {
      lock.unlock();
    }
  }

  private void tell() {
    log.warn(
        "[{}] failed calls since the last report: {}. Latest failure: {}",
        client,
        untold,
        last.getLast().text());
    untold = 0;
  }

  /** Oldest first. */
  List<CallWatch.Failed> last() {
    lock.lock();
    try {
      return new ArrayList<>(last);
    } finally {
      lock.unlock();
    }
  }
}
