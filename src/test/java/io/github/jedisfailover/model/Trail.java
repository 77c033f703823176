package io.github.jedisfailover.model;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Collectors;

/** Remembers the latest commands on a key and adds them to the violations that concern it. */
final class Trail {
  private static final int LENGTH = 4;

  private final String key;
  private final Violations violations;
  private final Deque<Observation> latest = new ArrayDeque<>();
  private boolean hasReported;

  Trail(String key, Violations violations) {
    this.key = key;
    this.violations = violations;
  }

  void add(Observation observation) {
    if (latest.size() == LENGTH) {
      latest.removeFirst();
    }
    latest.addLast(observation);
  }

  /** Reports the first violation only, because the model and the key disagree from then on. */
  void report(Violation.Kind kind, String problem) {
    if (!hasReported) {
      hasReported = true;
      String steps = latest.stream().map(o -> "\n      " + o).collect(Collectors.joining());
      violations.add(kind, "key", key + " " + problem + steps);
    }
  }
}
