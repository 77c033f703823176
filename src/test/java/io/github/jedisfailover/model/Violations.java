package io.github.jedisfailover.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the first violations of each kind and topic. One fault often causes thousands, which
 * must not hide a rare one of the same kind. Thread-safe.
 */
final class Violations {
  private static final int MOST_PER_TOPIC = 2;

  private final List<Violation> found = new ArrayList<>();
  private final Map<String, Integer> counts = new HashMap<>();

  /**
   * Adds a violation unless enough similar ones are known.
   *
   * @param topic a text that similar violations share
   */
  synchronized void add(Violation.Kind kind, String topic, String detail) {
    if (counts.merge(kind + " " + topic, 1, Integer::sum) <= MOST_PER_TOPIC) {
      found.add(new Violation(kind, detail));
    }
  }

  void add(Violation.Kind kind, String detail) {
    add(kind, "", detail);
  }

  /** Returns the violations since the last call. */
  synchronized List<Violation> drain() {
    List<Violation> all = List.copyOf(found);
    found.clear();
    counts.clear();
    return all;
  }
}
