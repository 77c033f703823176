package io.github.jedisfailover.internal.monitor.embedded;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.store.VoteStore;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Whether the state can be stored. It may not change for weeks, and a disk that has become full
 * must not be noticed only when votes are needed: a thread tries now and then. Thread-safe.
 */
@NullMarked
final class DiskWatch {
  private static final Log log = Log.of(DiskWatch.class);
  private static final long PERIOD_MILLIS = 10_000;

  private final String owner;
  private final VoteStore store;
  private volatile String refusedState; // null if the last one was stored
  private volatile String refusedTrial; // null if the last one succeeded

  DiskWatch(String owner, VoteStore store) {
    this.owner = owner;
    this.store = store;
  }

  void start(DaemonThreads threads) {
    threads.startLasting("disk", this::tryNowAndThen);
  }

  private void tryNowAndThen() {
    do {
      String failure = null;
      try {
        store.tryOut();
      } catch (IOException e) {
        failure = e.getMessage();
        if (refusedTrial == null && !Thread.currentThread().isInterrupted()) {
          log.warn(
              "[{}] The monitor cannot vote, because a test write failed: {}. Check disk"
                  + " space and permissions",
              owner,
              failure);
        }
      }
      refusedTrial = failure;
    } while (DaemonThreads.pause(PERIOD_MILLIS));
  }

  /** Returns when the state is on disk. */
  void save(PersistentState state) throws IOException {
    try {
      store.save(state);
      refusedState = null;
    } catch (IOException e) {
      refusedState = e.getMessage();
      throw e;
    }
  }

  /** What is wrong, for people; empty if nothing is. */
  Optional<String> trouble() {
    String state = refusedState;
    return Optional.ofNullable(state == null ? refusedTrial : state);
  }
}
