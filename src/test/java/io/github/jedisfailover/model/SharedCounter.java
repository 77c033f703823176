package io.github.jedisfailover.model;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Models the counter that all threads increment. It checks that no two increments get the same
 * reply, and that reads observe the writes of other threads and do not go back in time.
 * Thread-safe.
 */
final class SharedCounter {
  private final Guarantees guarantees;
  private final Trail trail;
  private final Set<Long> replies = new HashSet<>();
  private final Map<Thread, Long> highestRead = new HashMap<>();
  private long acknowledged;
  private long unknown;
  private long highestSeen;
  private boolean mayHaveRepeated;
  private boolean sawRefusal;
  private volatile long highestAcknowledged;

  SharedCounter(Guarantees guarantees, Violations violations) {
    this.guarantees = guarantees;
    trail = new Trail("the shared counter", violations);
  }

  /** Returns the value that a read must reach if it begins now. */
  long floor() {
    return highestAcknowledged;
  }

  /**
   * Accounts for a command of the calling thread.
   *
   * @param floor what {@link #floor} returned before the step began
   */
  synchronized void observe(Observation observation, long floor) {
    trail.add(observation);
    boolean adds = observation.effect() == Verb.Effect.ADD;
    if (adds) {
      sawRefusal |= observation.wasRefused();
      unknown += observation.outcome().kind() == Outcome.Kind.UNKNOWN ? 1 : 0;
      mayHaveRepeated |= guarantees.mayRepeat(observation);
    }
    if (!observation.hasReply()) {
      return;
    }
    if (!observation.reply().matches(adds ? "\\d+" : "\\d+|nil")) {
      trail.report(Violation.Kind.FOREIGN_REPLY, "got a reply that is not a number");
      return;
    }
    long value = observation.reply().equals(Replies.NIL) ? 0 : Long.parseLong(observation.reply());
    if (adds) {
      added(value);
    } else if (!observation.mayBeStale() && !guarantees.mayLoseWrites()) {
      read(value, floor);
    }
  }

  private void added(long value) {
    acknowledged++;
    highestAcknowledged = Math.max(highestAcknowledged, value);
    if (!replies.add(value) && !guarantees.mayLoseWrites()) {
      trail.report(
          Violation.Kind.ACKNOWLEDGED_WRITE_LOST, "replied " + value + " to two increments");
    }
  }

  private void read(long value, long floor) {
    long least = floor;
    // With faults a read may have seen an unacknowledged write that is lost afterwards.
    if (guarantees.readsAreMonotonic() && !guarantees.setup().hasFaults()) {
      least = Math.max(least, highestRead.merge(Thread.currentThread(), value, Math::max));
      highestSeen = Math.max(highestSeen, value);
    }
    if (value < least) {
      trail.report(
          Violation.Kind.STALE_READ, "was read as " + value + " after it had been " + least);
    }
  }

  synchronized void audit(List<String> content) {
    long value = content.isEmpty() ? 0 : Long.parseLong(content.get(0));
    String summary =
        "ends with %d after %d acknowledged and %d unknown increments"
            .formatted(value, acknowledged, unknown);
    if (value > acknowledged + unknown && !mayHaveRepeated) {
      trail.report(
          sawRefusal ? Violation.Kind.APPLIED_DESPITE_REFUSAL : Violation.Kind.APPLIED_TWICE,
          summary);
    }
    long least = Math.max(acknowledged, Math.max(highestAcknowledged, highestSeen));
    if (value < least && !guarantees.mayLoseWrites()) {
      trail.report(Violation.Kind.ACKNOWLEDGED_WRITE_LOST, summary + ", but had reached " + least);
    }
  }
}
