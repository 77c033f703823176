package io.github.jedisfailover.released;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The names and values that the current code supports, one fact per line. Not thread-safe. */
final class Facts {
  private final Set<String> listed = new TreeSet<>();
  private final Set<String> implied = new HashSet<>();
  private final Map<String, String> demands = new TreeMap<>();

  /** Adds a fact that the list must contain. */
  void add(String fact) {
    listed.add(fact);
  }

  /** Adds a fact that follows from another one. The list may omit it. */
  void imply(String fact) {
    implied.add(fact);
  }

  /** Adds a requirement for users of the fact {@code of}. Both must be released together. */
  void demand(String fact, String of) {
    listed.add(fact);
    demands.put(fact, of);
  }

  boolean hold(String fact) {
    return listed.contains(fact) || implied.contains(fact);
  }

  Set<String> listed() {
    return listed;
  }

  /** Returns the added facts that impose a requirement on users of a released fact. */
  Set<String> demanded(Set<String> added, Set<String> released) {
    Set<String> late = new TreeSet<>(added);
    late.removeIf(fact -> !released.contains(demands.getOrDefault(fact, "")));
    return late;
  }
}
