package io.github.jedisfailover.model;

import java.util.List;
import java.util.Optional;

/**
 * Models a counter or a list with one writer as the range of its possible counts. The range is a
 * single number as long as all outcomes are known and no write may be lost or retried.
 */
final class Tally implements KeyModel {
  private static final long UNBOUNDED = Integer.MAX_VALUE;

  private final Guarantees guarantees;
  private final Trail trail;
  private final int increment;
  private final Optional<Elements> elements;
  private long lowest;
  private long highest;

  /** The highest count so far, which is the most that a stale read can return. */
  private long peak;

  private boolean sawRefusedAdd;

  /** Whether an earlier state may come back, so that a removal proves nothing. */
  private boolean mayRollBack;

  Tally(Command first, Guarantees guarantees, Violations violations) {
    this.guarantees = guarantees;
    trail = new Trail(first.key(), violations);
    increment = first.increment();
    elements =
        first.family() == Family.LIST
            ? Optional.of(new Elements(guarantees, trail))
            : Optional.empty();
    mayRollBack = guarantees.mayLoseWrites();
  }

  @Override
  public void observe(Observation observation) {
    trail.add(observation);
    Verb.Effect effect = observation.effect();
    if (effect == Verb.Effect.ADD) {
      elements.ifPresent(e -> e.pushed(observation));
      sawRefusedAdd |= observation.wasRefused();
    }
    if (observation.wasRefused()) {
      return;
    }
    // A retried pipeline runs its removals again, after commands that follow them.
    boolean mayRepeat = guarantees.mayRepeat(observation);
    mayRollBack |= mayRepeat && observation.step().form() == Step.Form.PIPELINE;
    lowest = mayRollBack ? 0 : lowest;
    switch (effect) {
      case ADD -> add(observation, mayRepeat);
      case TAKE -> take(observation, mayRepeat);
      case DELETE -> delete(observation, mayRepeat);
      case READ -> read(observation);
      default -> checkFlag(observation);
    }
    peak = Math.max(peak, highest);
  }

  private void add(Observation observation, boolean mayRepeat) {
    lowest += observation.outcome().isAcknowledged() ? 1 : 0;
    highest = mayRepeat ? UNBOUNDED : highest + 1;
    if (observation.hasReply()) {
      check(
          "replied",
          observation.reply(),
          Math.max(1, lowest),
          highest,
          Violation.Kind.ACKNOWLEDGED_WRITE_LOST);
    }
  }

  private void take(Observation observation, boolean mayRepeat) {
    boolean isEmpty = observation.hasReply() && observation.reply().equals(Replies.NIL);
    if (isEmpty && !mayRepeat) {
      // A blocking command also returns nil if it times out while there is no master.
      boolean mayTimeOut = observation.command().verb().blocks() && !guarantees.isCalm();
      if (lowest > 0 && !mayTimeOut) {
        trail.report(Violation.Kind.ACKNOWLEDGED_WRITE_LOST, "was empty, but must hold " + lowest);
      }
      return;
    }
    if (observation.hasReply() && !isEmpty) {
      elements.orElseThrow().popped(observation);
      highest -= mayRollBack ? 0 : 1;
    }
    lowest = mayRepeat ? 0 : Math.max(0, lowest - 1);
  }

  private void delete(Observation observation, boolean mayRepeat) {
    checkFlag(observation);
    if (observation.hasReply() && observation.reply().equals("0") && lowest > 0 && !mayRepeat) {
      trail.report(Violation.Kind.ACKNOWLEDGED_WRITE_LOST, "did not exist, or was deleted twice");
    }
    lowest = 0;
    highest = observation.hasReply() && !mayRollBack ? 0 : highest;
  }

  private void read(Observation observation) {
    if (!observation.hasReply()) {
      return;
    }
    long count = count(observation.reply());
    boolean wasOnceTrue = count >= 0 && count <= peak;
    if (!wasOnceTrue) {
      check("was read as", observation.reply(), 0, peak, Violation.Kind.STALE_READ);
    } else if (!observation.mayBeStale() && (count < lowest || count > highest)) {
      trail.report(Violation.Kind.STALE_READ, "was read as " + describe(count, lowest, highest));
    }
  }

  private void checkFlag(Observation observation) {
    if (observation.hasReply() && !observation.reply().matches("[01]")) {
      trail.report(Violation.Kind.FOREIGN_REPLY, "replied neither 0 nor 1");
    }
  }

  @Override
  public void audit(List<String> content) {
    elements.ifPresent(e -> e.audit(content));
    String value =
        elements.isPresent() || content.isEmpty()
            ? Integer.toString(content.size())
            : content.get(0);
    check(
        "ends with",
        value,
        mayRollBack ? 0 : lowest,
        highest,
        Violation.Kind.ACKNOWLEDGED_WRITE_LOST);
  }

  private void check(String event, String value, long least, long most, Violation.Kind ifTooLow) {
    long count = count(value);
    if (count < 0) {
      trail.report(
          Violation.Kind.FOREIGN_REPLY, event + " a value that is no multiple of " + increment);
    } else if (count < least) {
      trail.report(ifTooLow, event + " " + describe(count, least, most));
    } else if (count > most) {
      trail.report(
          sawRefusedAdd ? Violation.Kind.APPLIED_DESPITE_REFUSAL : Violation.Kind.APPLIED_TWICE,
          event + " " + describe(count, least, most));
    }
  }

  private static String describe(long count, long least, long most) {
    return "count " + count + ", but only " + least + " to " + most + " are possible";
  }

  /** Returns the number of increments in a value, or -1 if the value cannot be of this key. */
  private long count(String value) {
    if (value.equals(Replies.NIL)) {
      return 0;
    }
    try {
      long number = Long.parseLong(value);
      return number % increment == 0 ? number / increment : -1;
    } catch (NumberFormatException e) {
      return -1;
    }
  }
}
