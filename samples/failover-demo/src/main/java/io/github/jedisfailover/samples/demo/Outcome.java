package io.github.jedisfailover.samples.demo;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What one run found: figures to show, what the data must be, and what is expected of a machine
 * that has time.
 */
final class Outcome {
  private final Map<String, String> figures = new LinkedHashMap<>();
  private final List<Check> checks = new ArrayList<>();
  private long firstWriteMillis = -1;
  private long longestCallMillis;

  private enum Mark {
    PASS(Screen.Style.GOOD),
    NOTE(Screen.Style.EVENT),
    FAIL(Screen.Style.BAD);

    private final Screen.Style style;

    Mark(Screen.Style style) {
      this.style = style;
    }
  }

  private record Check(String rule, Mark mark, String found) {}

  void figure(String name, Object value) {
    figures.put(name, String.valueOf(value));
  }

  /** What must be so on any machine. */
  void data(String rule, boolean holds, Object found) {
    checks.add(new Check(rule, holds ? Mark.PASS : Mark.FAIL, String.valueOf(found)));
  }

  /** What a busy machine may miss. */
  void expect(String rule, boolean holds, Object found) {
    checks.add(new Check(rule, holds ? Mark.PASS : Mark.NOTE, String.valueOf(found)));
  }

  void firstWriteMillis(long millis) {
    firstWriteMillis = millis;
  }

  long firstWriteMillis() {
    return firstWriteMillis;
  }

  void longestCallMillis(long millis) {
    longestCallMillis = millis;
  }

  long longestCallMillis() {
    return longestCallMillis;
  }

  String figure(String name) {
    return figures.getOrDefault(name, "-");
  }

  /** Whether nothing was lost, doubled or wrong. */
  boolean holds() {
    return checks.stream().noneMatch(c -> c.mark() == Mark.FAIL);
  }

  long notes() {
    return checks.stream().filter(c -> c.mark() == Mark.NOTE).count();
  }

  void print(Screen screen) {
    screen.title("Summary");
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("measurement", "value"));
    figures.forEach((name, value) -> rows.add(List.of(name, value)));
    screen.table(rows);
    screen.raw("");
    for (Check check : checks) {
      String mark = check.mark().style.paint(check.mark().name());
      screen.raw("         " + mark + "  " + check.rule() + " (" + check.found() + ")");
    }
  }
}
