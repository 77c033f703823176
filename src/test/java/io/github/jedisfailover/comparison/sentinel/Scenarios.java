package io.github.jedisfailover.comparison.sentinel;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The catalog of all scenarios. */
final class Scenarios {
  private Scenarios() {}

  /** Returns all scenarios in the order of their numbers. */
  static List<Scenario> all() {
    return Stream.of(
            LaggingReplicaScenarios.all(),
            FullOutageScenarios.all(),
            RollingRestartScenarios.all(),
            MasterFailureScenarios.all(),
            CacheScenarios.all(),
            ReconfigurationScenarios.all())
        .flatMap(List::stream)
        .sorted(Comparator.comparingInt(Scenario::number).thenComparing(Scenario::id))
        .toList();
  }

  /**
   * Selects scenarios.
   *
   * @param selection {@code all}, or a list such as {@code 1,10,27b}, in which a number without a
   *     letter selects all variants
   * @throws IllegalArgumentException if an entry matches no scenario
   */
  static List<Scenario> select(String selection) {
    List<Scenario> all = all();
    if ("all".equals(selection)) {
      return all;
    }
    List<String> entries = Arrays.stream(selection.split(",", -1)).map(String::strip).toList();
    for (String entry : entries) {
      if (all.stream().noneMatch(scenario -> matches(scenario, entry))) {
        throw new IllegalArgumentException("There is no scenario '" + entry + "'");
      }
    }
    return all.stream().filter(s -> entries.stream().anyMatch(e -> matches(s, e))).toList();
  }

  private static boolean matches(Scenario scenario, String entry) {
    return entry.equals(scenario.id()) || entry.equals(String.valueOf(scenario.number()));
  }
}
