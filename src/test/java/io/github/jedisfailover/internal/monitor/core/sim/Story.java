package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A readable trace of a run. It is recorded only when a failed seed is run again. */
final class Story {
  /** Events that do not help to diagnose data loss. */
  private static final Set<String> NOISE =
      Set.of(
          "+monitor",
          "+new-epoch",
          "+sentinel",
          "+slave",
          "+vote-for-leader",
          "+role-change",
          "-role-change",
          "-cmd-link-reconnection",
          "+failover-state-select-slave",
          "+failover-state-send-slaveof-noone",
          "+failover-state-wait-promotion",
          "+failover-state-reconf-slaves",
          "+slave-reconf-inprog",
          "+slave-reconf-done");

  private static final long START = 1_000_000;
  private static final double SECOND = 1_000;

  private final List<String> lines = new ArrayList<>();

  void tell(long now, String format, Object... of) {
    lines.add(String.format("%7.3f s  ", (now - START) / SECOND) + String.format(format, of));
  }

  void event(long now, SimMonitor m, CoreAction.Report event) {
    if (!NOISE.contains(event.name())) {
      tell(now, "%s: %s %s", m, event.name(), event.payload());
    }
  }

  @Override
  public String toString() {
    return String.join("\n", lines);
  }
}
