package io.github.jedisfailover.internal.monitor.core.decision;

import io.github.jedisfailover.internal.monitor.core.message.ErrorCounts;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.JudgedErrors;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Whether one node has rejected a replicated command, and the evidence. Errors that {@link
 * HarmlessErrorRule} may explain wait for the master's counters. Not thread-safe.
 */
@NullMarked
final class Divergence {
  /** The first reply of the master may have been made before the replica's. */
  private static final int MASTER_REPLIES = 2;

  private static final int MAX_FAILURES = 256;

  /** The recent growth of its failed calls, in either role. */
  private final Deque<Failures> failures = new ArrayDeque<>();

  /** The last reading as a replica up to which all errors are judged. */
  private @Nullable Reading judged;

  /** The last reading that shows which commands have failed. */
  private @Nullable Reading latest;

  private long count;
  private boolean diverged;
  private boolean intact;

  /** Whether the server can replicate a command that has failed. */
  private boolean replicatesFailures;

  /** How many more replies of the master may explain the errors after {@link #judged}. */
  private int awaited;

  private record Reading(String runId, long offset, boolean redis6, ErrorCounts counts) {
    Reading atReset() {
      return new Reading(runId, -1, redis6, ErrorCounts.ZERO);
    }
  }

  /** Calls that have failed at or before this offset, and after the previous reading. */
  private record Failures(long offset, Map<String, Long> calls) {}

  boolean isDiverged() {
    return diverged;
  }

  /** Whether its counter was seen at 0 or was reset, and no verdict has followed. */
  boolean isIntact() {
    return intact && !diverged;
  }

  void inherit() {
    diverged = true;
  }

  /** Continues where a leader has stopped. If the leader has seen a reset, the verdict ends. */
  void inherit(JudgedErrors next) {
    long errors = next.counts().replicated();
    Reading before = ofProcess(judged, next.runId());
    diverged &= errors > 0 && (before == null || errors >= before.counts().replicated());
    judged = new Reading(next.runId(), -1, false, next.counts());
    count = errors;
    replicatesFailures = true;
  }

  /** Is empty for a master, and for a server whose every error is a divergence. */
  Optional<JudgedErrors> judged() {
    return Optional.ofNullable(replicatesFailures ? judged : null)
        .map(reading -> new JudgedErrors(reading.runId(), reading.counts()));
  }

  private static @Nullable Reading ofProcess(@Nullable Reading reading, String runId) {
    return reading != null && reading.runId().equals(runId) ? reading : null;
  }

  void read(InfoReport info) {
    ErrorCounts counts = info.signs().errors();
    long errors = counts == null ? info.signs().errorReplies() : counts.replicated();
    Reading now =
        new Reading(
            info.runId(),
            info.offset(),
            info.isRedis6(),
            counts == null ? ErrorCounts.unexplained(errors) : counts);
    replicatesFailures = info.replicatesFailures();
    boolean complete = counts != null || !replicatesFailures;
    if (complete) {
      noteFailures(now);
    }
    Reading before = ofProcess(judged, now.runId());
    if (errors == 0 || before != null && errors < count) {
      diverged = false;
      intact = true;
      awaited = 0;
      before = before == null || before.counts().replicated() == 0 ? before : before.atReset();
    } else if (before == null && errors != count) {
      intact = false;
    }
    count = errors;
    if (info.master() || info.data().loading()) {
      diverged |= awaited > 0; // The former master can no longer explain them.
      awaited = 0;
      judged = null;
    } else if (complete) {
      judge(before, now);
    } else if (before != null) {
      judged = before;
    } else {
      // A demoted master continues from its last reading that has shown the commands.
      Reading last = ofProcess(latest, now.runId());
      judged = last != null && last.counts().replicated() == errors ? last : null;
    }
  }

  private void noteFailures(Reading now) {
    Reading last = latest;
    boolean same = last != null && last.runId().equals(now.runId());
    if (!same) {
      failures.clear();
      diverged |= awaited > 0;
    }
    Map<String, Long> calls =
        now.counts().since(last != null && same ? last.counts() : ErrorCounts.ZERO).failed();
    // The offset is read before the counters, so only the next one certainly follows the failures.
    if (!failures.isEmpty() && failures.getLast().offset() == Long.MAX_VALUE) {
      failures.addLast(new Failures(now.offset(), failures.removeLast().calls()));
    }
    if (!calls.isEmpty()) {
      failures.addLast(new Failures(Long.MAX_VALUE, calls));
    }
    if (failures.size() > MAX_FAILURES) {
      failures.removeFirst();
    }
    latest = now;
  }

  private void judge(@Nullable Reading before, Reading now) {
    ErrorCounts growth = before == null ? ErrorCounts.ZERO : now.counts().since(before.counts());
    boolean grown = before != null && before.counts().replicated() != count && count > 0;
    if (grown && HarmlessErrorRule.explains(growth, growth.failed(), now.redis6())) {
      judged = before;
      awaited = MASTER_REPLIES;
    } else {
      diverged |= grown;
      judged = now;
      awaited = 0;
    }
  }

  /**
   * Compares the waiting errors with the master's failures.
   *
   * @param replied whether the master's counters have just been read
   */
  void compare(Divergence master, boolean replied) {
    Reading from = judged;
    Reading to = latest;
    if (awaited == 0 || from == null || to == null) {
      return;
    }
    Map<String, Long> atMaster = new HashMap<>();
    master.failures.stream()
        .filter(failed -> failed.offset() > from.offset())
        .forEach(failed -> failed.calls().forEach((c, n) -> atMaster.merge(c, n, Long::sum)));
    boolean harmless =
        HarmlessErrorRule.explains(to.counts().since(from.counts()), atMaster, to.redis6());
    awaited -= replied ? 1 : 0;
    if (harmless || awaited == 0) {
      diverged |= !harmless;
      judged = to;
      awaited = 0;
    }
  }
}
