package io.github.jedisfailover.internal.program.cli;

import io.github.jedisfailover.internal.monitor.election.register.MasterHistory;
import io.github.jedisfailover.internal.monitor.election.register.MasterHistory.Change;
import io.github.jedisfailover.internal.program.cli.console.Wrapped;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * The part of {@code status} that lists the changes of the master, oldest first.
 *
 * @param epoch the group's current epoch
 */
@NullMarked
record HistoryStatus(MasterHistory history, long epoch) {
  List<String> lines() {
    List<String> lines = entries(HistoryStatus::text, HistoryStatus::gapText);
    if (!lines.isEmpty()) {
      lines.addAll(0, List.of("", "Changes of the master:"));
    }
    return lines;
  }

  List<Map<String, Object>> json() {
    return entries(HistoryStatus::json, HistoryStatus::gapJson);
  }

  private <T> List<T> entries(Function<Change, T> change, BiFunction<Long, Long, T> gap) {
    List<Change> changes = history.changes();
    List<T> entries = new ArrayList<>();
    for (int i = 0; i <= changes.size(); i++) {
      long reached = i < changes.size() ? changes.get(i).formerEpoch() : epoch;
      if (reached > history.knownEpoch(i)) {
        entries.add(gap.apply(history.knownEpoch(i), reached));
      }
      if (i < changes.size()) {
        entries.add(change.apply(changes.get(i)));
      }
    }
    return entries;
  }

  private static String text(Change change) {
    return "  %s  %s -> %s (epoch %s)%n%s"
        .formatted(
            Instant.ofEpochSecond(change.seconds()),
            change.former(),
            change.master(),
            change.epoch(),
            Wrapped.text(change.cause() + "; led by " + change.leader(), "    ", "    "));
  }

  private static String gapText(long after, long until) {
    return "  (gap: changes after epoch %s and up to epoch %s were not recorded)"
        .formatted(after, until);
  }

  private static Map<String, Object> json(Change change) {
    Map<String, Object> one = new LinkedHashMap<>();
    one.put("gap", false);
    one.put("formerEpoch", change.formerEpoch());
    one.put("epoch", change.epoch());
    one.put("time", Instant.ofEpochSecond(change.seconds()));
    one.put("formerMaster", change.former());
    one.put("master", change.master());
    one.put("cause", change.cause());
    one.put("leader", change.leader());
    return one;
  }

  private static Map<String, Object> gapJson(long after, long until) {
    Map<String, Object> one = new LinkedHashMap<>();
    one.put("gap", true);
    one.put("formerEpoch", after);
    one.put("epoch", until);
    return one;
  }
}
