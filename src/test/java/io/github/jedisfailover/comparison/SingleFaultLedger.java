package io.github.jedisfailover.comparison;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;

/** Collects the output of the applications in one run, and compares it with the surviving data. */
final class SingleFaultLedger {
  private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
  private final LongAdder proven = new LongAdder();
  private final LongAdder unproven = new LongAdder();

  /** The times are from {@link System#nanoTime()}, which all processes share on Linux. */
  private record Call(boolean acknowledged, List<String> ids, long begin, long end) {}

  /** The result of one run, or the total of several. */
  record Result(
      long lost, long proven, long unproven, long exceptions, long twice, long longestNanos) {
    Result plus(Result other) {
      return new Result(
          lost + other.lost,
          proven + other.proven,
          unproven + other.unproven,
          exceptions + other.exceptions,
          twice + other.twice,
          Math.max(longestNanos, other.longestNanos));
    }

    String cells() {
      String doubt = unproven == 0 ? "" : String.format(Locale.ROOT, " (%,d unproven)", unproven);
      return String.format(
          Locale.ROOT,
          "%,d | %,d%s | %,d | %.2f s",
          lost,
          proven,
          doubt,
          exceptions,
          longestNanos / 1e9);
    }
  }

  /** Records a line of a {@link SingleFaultApplication}. */
  void note(String line) {
    String[] words = line.split(" ", -1);
    switch (words[0]) {
      case "proven" -> proven.add(Long.parseLong(words[1]));
      case "unproven" -> unproven.add(Long.parseLong(words[1]));
      default ->
          calls.add(
              new Call(
                  "acknowledged".equals(words[0]),
                  List.of(words[1].split(",", -1)),
                  Long.parseLong(words[2]),
                  Long.parseLong(words[3])));
    }
  }

  /** Counts the threads with an acknowledged write that began after this time. */
  long writersSince(long nanos) {
    return calls.stream()
        .filter(call -> call.acknowledged() && call.begin() > nanos)
        .map(call -> call.ids().get(0).split(":", 2)[0])
        .distinct()
        .count();
  }

  /** Compares the calls with the master's IDs. Only calls that end after the fault are timed. */
  Result result(List<?> applied, long faultNanos) {
    Set<Object> kept = new HashSet<>(applied);
    return new Result(
        calls.stream()
            .filter(Call::acknowledged)
            .flatMap(call -> call.ids().stream())
            .filter(id -> !kept.contains(id))
            .count(),
        proven.sum(),
        unproven.sum(),
        calls.stream().filter(call -> !call.acknowledged()).count(),
        applied.size() - kept.size(),
        calls.stream()
            .filter(call -> call.end() > faultNanos)
            .mapToLong(call -> call.end() - call.begin())
            .max()
            .orElseThrow());
  }
}
