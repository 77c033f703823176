package io.github.jedisfailover.comparison.sentinel;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** Formats the comparisons as a Markdown table. */
final class Table {
  private static final String LEGEND =
      """
      Server: %s, unless the scenario names a release. The seconds include the time during which
      servers were down, but not the time during which the application was stopped. A "+" marks an
      outage that had not ended when the run did. Outages within %d s of each other count as equal.
      In a cache, only outdated values count as lost writes.
      """;

  private final List<String> header;
  private final String server;
  private final List<List<String>> rows = new ArrayList<>();

  Table(Pairing pairing, String server) {
    header =
        List.of(
            "#",
            "Scenario",
            pairing.subject().title() + ": s without writes",
            "Lost writes",
            "Operator needed",
            pairing.reference().title() + ": s without writes",
            "Lost writes",
            "Operator needed",
            "Verdict");
    this.server = server;
  }

  void add(Scenario scenario, Comparison comparison) {
    List<String> cells = new ArrayList<>(cells(comparison.subject()));
    cells.addAll(cells(comparison.reference()));
    add(scenario, cells, comparison.verdict());
  }

  /** Adds a scenario that was skipped or could not be staged. */
  void addWithoutResult(Scenario scenario, String reason) {
    add(scenario, Collections.nCopies(header.size() - 3, ""), reason);
  }

  private void add(Scenario scenario, List<String> results, String verdict) {
    List<String> row = new ArrayList<>(List.of(scenario.id(), scenario.title()));
    row.addAll(results);
    row.add(verdict);
    rows.add(row);
  }

  private static List<String> cells(Outcome outcome) {
    String seconds = String.format(Locale.ROOT, "%.1f", outcome.outage().toMillis() / 1000.0);
    return List.of(
        outcome.writable() ? seconds : seconds + "+",
        String.valueOf(outcome.lostWrites()),
        outcome.defect().map(defect -> "yes: " + defect).orElse("no"));
  }

  String toMarkdown() {
    StringBuilder text = new StringBuilder(line(header));
    text.append("|---|---|--:|--:|---|--:|--:|---|---|\n");
    rows.forEach(row -> text.append(line(row)));
    return text + "\n" + LEGEND.formatted(server, Comparison.TOLERANCE.toSeconds());
  }

  private static String line(List<String> cells) {
    return "| " + String.join(" | ", cells) + " |\n";
  }
}
