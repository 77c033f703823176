package io.github.jedisfailover.internal.program.cli.deployment;

import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.console.ExitException;
import io.github.jedisfailover.internal.program.doctor.MonitorFacts;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/** Which group is meant if nobody named one, and what to say if there is no such group. Pure. */
@NullMarked
final class GroupChoice {
  private GroupChoice() {}

  /**
   * In place of the usual one, if no monitor watches that.
   *
   * @return empty if one does, or none tells what it watches
   * @throws ExitException if there are several
   */
  static Optional<String> instead(Collection<MonitorFacts> monitors) {
    SortedSet<String> groups = groups(monitors);
    if (monitors.stream().anyMatch(MonitorFacts::knowsGroup) || groups.isEmpty()) {
      return Optional.empty();
    }
    if (groups.size() > 1) {
      throw new ExitException(
          Exit.USAGE,
          "The monitors watch several groups. Choose one with --master-name: "
              + String.join(", ", groups));
    }
    return Optional.of(groups.first());
  }

  /**
   * @throws ExitException if all that is watched are other groups
   */
  static void check(String group, Collection<MonitorFacts> monitors) {
    SortedSet<String> groups = groups(monitors);
    if (monitors.stream().noneMatch(MonitorFacts::knowsGroup) && !groups.isEmpty()) {
      throw new ExitException(
          Exit.USAGE,
          "--master-name must be a group that the monitors watch ("
              + String.join(", ", groups)
              + "), was '"
              + group
              + "'");
    }
  }

  /** For those who did not say which one they look at; empty if there is no other. */
  static String others(String group, Collection<MonitorFacts> monitors) {
    SortedSet<String> groups = groups(monitors);
    groups.remove(group);
    return groups.isEmpty()
        ? ""
        : "The monitors also watch these groups (see --master-name): " + String.join(", ", groups);
  }

  private static SortedSet<String> groups(Collection<MonitorFacts> monitors) {
    SortedSet<String> groups = new TreeSet<>();
    monitors.forEach(m -> groups.addAll(m.groups()));
    return groups;
  }
}
