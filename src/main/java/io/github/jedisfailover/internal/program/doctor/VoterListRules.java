package io.github.jedisfailover.internal.program.doctor;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds monitors whose lists of monitors differ so much that each can form its own majority. */
@NullMarked
final class VoterListRules {
  private VoterListRules() {}

  static Stream<Finding> of(Facts facts) {
    List<MonitorFacts> watching = facts.watching();
    for (MonitorFacts one : watching) {
      for (MonitorFacts other : watching) {
        if (twoMajorities(list(one, facts), list(other, facts))) {
          return Stream.of(finding(facts, one, other));
        }
      }
    }
    return Stream.empty();
  }

  /** Whether the two lists allow majorities that have no monitor in common. */
  private static boolean twoMajorities(Set<String> one, Set<String> other) {
    Set<String> all = new TreeSet<>(one);
    all.addAll(other);
    return !one.equals(other) && all.size() >= one.size() / 2 + 1 + other.size() / 2 + 1;
  }

  private static Set<String> list(MonitorFacts monitor, Facts facts) {
    Set<String> list =
        monitor.peers().stream()
            .flatMap(p -> MonitorFacts.address(p).stream())
            .map(Object::toString)
            .collect(Collectors.toCollection(TreeSet::new));
    list.add(nameOf(monitor, facts));
    return list;
  }

  /** The monitor's address as its peers know it, which may differ from the one that was queried. */
  private static String nameOf(MonitorFacts monitor, Facts facts) {
    return facts.watching().stream()
        .flatMap(m -> m.peers().stream())
        .filter(p -> !monitor.id().isEmpty() && monitor.id().equals(p.get("runid")))
        .flatMap(p -> MonitorFacts.address(p).stream())
        .map(Object::toString)
        .findFirst()
        .orElse(monitor.address().toString());
  }

  private static Finding finding(Facts facts, MonitorFacts one, MonitorFacts other) {
    return Finding.at(
        Rule.MONITOR_LISTS_DIFFER,
        List.of(one.address(), other.address()),
        "The monitors have different lists of monitors: ["
            + String.join(", ", list(one, facts))
            + "] and ["
            + String.join(", ", list(other, facts))
            + "]. Each list can form its own majority and elect a master (split brain).",
        "Configure the same monitors in all applications and restart them one at a"
            + " time. Redis Sentinels discover each other if all of them reach the"
            + " master.");
  }
}
