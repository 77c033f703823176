package io.github.jedisfailover.model;

import java.util.ArrayList;
import java.util.List;

/** Models the queue through which threads hand elements to blocked threads. Thread-safe. */
final class SharedQueue {
  private final Guarantees guarantees;
  private final Trail trail;
  private final Elements elements;

  /** Pops are checked at the end, because one can return before the push of its element does. */
  private final List<String> popped = new ArrayList<>();

  private long unknownPops;
  private boolean mayHaveRepeatedPop;

  SharedQueue(Guarantees guarantees, Violations violations) {
    this.guarantees = guarantees;
    trail = new Trail("the shared queue", violations);
    elements = new Elements(guarantees, trail);
  }

  synchronized void observe(Observation observation) {
    if (observation.effect() == Verb.Effect.ADD) {
      elements.pushed(observation);
      return;
    }
    mayHaveRepeatedPop |= guarantees.mayRepeat(observation);
    if (observation.outcome().kind() == Outcome.Kind.UNKNOWN) {
      unknownPops++;
    } else if (observation.hasReply() && !observation.reply().equals(Replies.NIL)) {
      popped.add(observation.reply());
    }
  }

  synchronized void audit(List<String> content) {
    popped.forEach(elements::popped);
    elements.audit(content);
    List<Observation> missing = elements.missing();
    if (missing.size() > unknownPops && !mayHaveRepeatedPop && !guarantees.mayLoseWrites()) {
      trail.report(
          Violation.Kind.ACKNOWLEDGED_WRITE_LOST,
          "lacks %d elements after %d unknown pops, such as that of %s"
              .formatted(missing.size(), unknownPops, missing.get(0)));
    }
  }
}
