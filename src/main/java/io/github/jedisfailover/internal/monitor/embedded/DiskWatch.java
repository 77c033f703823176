package io.github.jedisfailover.internal.monitor.embedded;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.store.VoteStore;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks with periodic test writes whether the monitor's state can be stored. The state may not
 * change for weeks, and a full disk must be noticed before a vote is needed. Thread-safe.
 */
@NullMarked
final class DiskWatch {
  private static final Log log = Log.of(DiskWatch.class);
  private static final long PERIOD_MILLIS = 10_000;

  private final String owner;
  private final VoteStore store;
  private volatile @Nullable String saveFailure; // null if the last save succeeded
  private volatile @Nullable String testWriteFailure; // null if the last test succeeded

  DiskWatch(String owner, VoteStore store) {
    this.owner = owner;
    this.store = store;
  }

  void start(DaemonThreads threads) {
    threads.startLasting("disk", this::testPeriodically);
  }

  private void testPeriodically() {
    do {
      String failure = null;
      try {
        store.tryOut();
      } catch (IOException e) {
        failure = e.getMessage();
        if (testWriteFailure == null && !Thread.currentThread().isInterrupted()) {
          log.warn(
              "[{}] The monitor cannot vote, because a test write failed: {}. Check disk"
                  + " space and permissions",
              owner,
              String.valueOf(failure));
        }
      }
      testWriteFailure = failure;
    } while (DaemonThreads.pause(PERIOD_MILLIS));
  }

  /** Returns when the state is on disk. */
  void save(PersistentState state) throws IOException {
    try {
      store.save(state);
      saveFailure = null;
    } catch (IOException e) {
      saveFailure = e.getMessage();
      throw e;
    }
  }

  /** Describes the current failure for the operator; empty if there is none. */
  Optional<String> trouble() {
    String state = saveFailure;
    return Optional.ofNullable(state == null ? testWriteFailure : state);
  }
}
