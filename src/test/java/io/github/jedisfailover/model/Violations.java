package io.github.jedisfailover.model;

import java.util.ArrayList;
import java.util.List;

/** Collects the first violations of each kind. One fault often causes thousands. Thread-safe. */
final class Violations {
  private static final int MOST_PER_KIND = 3;

  private final List<Violation> found = new ArrayList<>();

  synchronized void add(Violation.Kind kind, String detail) {
    if (found.stream().filter(v -> v.kind() == kind).count() < MOST_PER_KIND) {
      found.add(new Violation(kind, detail));
    }
  }

  /** Returns the violations since the last call. */
  synchronized List<Violation> drain() {
    List<Violation> all = List.copyOf(found);
    found.clear();
    return all;
  }
}
