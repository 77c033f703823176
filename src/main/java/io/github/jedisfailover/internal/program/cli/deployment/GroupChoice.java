package io.github.jedisfailover.internal.program.cli.deployment;

import io.github.jedisfailover.internal.base.text.Shown;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.console.ExitException;
import io.github.jedisfailover.internal.program.doctor.MonitorFacts;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/** Chooses the group if {@code --master-name} is missing, and rejects an unknown name. Pure. */
@NullMarked
final class GroupChoice {
  private GroupChoice() {}

  /**
   * Returns the only watched group, if no monitor watches the group with the default name.
   *
   * @return empty if a monitor watches the default group, or none reports its groups
   * @throws ExitException if the monitors watch several other groups
   */
  static Optional<String> insteadOfDefault(Collection<MonitorFacts> monitors) {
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
   * @throws ExitException if the monitors watch only other groups
   */
  static void check(String group, Collection<MonitorFacts> monitors) {
    SortedSet<String> groups = groups(monitors);
    if (monitors.stream().noneMatch(MonitorFacts::knowsGroup) && !groups.isEmpty()) {
      throw new ExitException(
          Exit.USAGE,
          "--master-name must be a group that the monitors watch ("
              + String.join(", ", groups)
              + ")"
              + Shown.was(group));
    }
  }

  /** A hint for an operator who has named no group; empty if the monitors watch no other group. */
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
