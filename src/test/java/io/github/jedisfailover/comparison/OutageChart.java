package io.github.jedisfailover.comparison;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Draws the time from each fault to the first acknowledged write as an SVG bar chart, beside the
 * failed calls. Of several runs, it shows the one with the median time.
 */
final class OutageChart {
  private static final int LEFT = 190;
  private static final int LONGEST_BAR = 270;
  private static final int FAILED_WRITES = 650;
  private static final int FAILED_READS = 718;
  private static final int ROW = 22;

  private final Map<Fault, Map<ClientOption, Figures>> medians = new LinkedHashMap<>();
  private long longest = 1;

  void add(String fault, String client, List<Figures> runs) {
    List<Figures> sorted = runs.stream().sorted(Comparator.comparing(Figures::firstWrite)).toList();
    Figures median = sorted.get(sorted.size() / 2);
    longest = Math.max(longest, median.firstWrite());
    medians
        .computeIfAbsent(Fault.valueOf(fault.toUpperCase(Locale.ROOT)), f -> new LinkedHashMap<>())
        .put(ClientOption.parse(client), median);
  }

  String svg() {
    StringBuilder body = new StringBuilder();
    int y = 26;
    body.append(text(12, y, "Time from the fault to the first acknowledged write", "bold"));
    body.append(rightAligned(FAILED_READS, y, "Failed calls", "bold"));
    for (var fault : medians.entrySet()) {
      y += ROW + 10;
      body.append(text(12, y, title(fault.getKey()), "bold"));
      body.append(failures(y, "writes", "reads"));
      for (var client : fault.getValue().entrySet()) {
        y += ROW;
        body.append(bar(y, client.getKey(), client.getValue()));
        body.append(
            failures(
                y,
                format("%,d", client.getValue().failedWrites()),
                format("%,d", client.getValue().failedReads())));
      }
    }
    return format(
        """
        <svg xmlns="http://www.w3.org/2000/svg" width="730" height="%1$d" viewBox="0 0 730 %1$d"
             role="img" font-family="sans-serif" font-size="14" fill="#222">
        <title>Write outage and failed calls by fault and client</title>
        <rect width="730" height="%1$d" fill="#fff"/>
        %2$s</svg>
        """,
        y + 16, body);
  }

  /** Returns the longest reads of the same runs as a Markdown table. */
  String longestReads() {
    StringBuilder table = new StringBuilder();
    medians.forEach(
        (fault, clients) -> {
          if (table.isEmpty()) {
            table.append("| Longest read |");
            clients.keySet().forEach(client -> table.append(format(" %s |", name(client))));
            table.append(format("%n|---|%s%n", "--:|".repeat(clients.size())));
          }
          table.append(format("| %s |", title(fault)));
          clients.values().forEach(run -> table.append(format(" %,d ms |", run.longestRead())));
          table.append(format("%n"));
        });
    return table.toString();
  }

  private static String failures(int y, String writes, String reads) {
    return rightAligned(FAILED_WRITES, y, writes, "normal")
        + rightAligned(FAILED_READS, y, reads, "normal");
  }

  private static String rightAligned(int x, int y, String text, String weight) {
    return format(
        "<text x=\"%d\" y=\"%d\" font-weight=\"%s\" text-anchor=\"end\">%s</text>%n",
        x, y, weight, text);
  }

  private String bar(int y, ClientOption client, Figures figures) {
    long width = Math.max(1, figures.firstWrite() * LONGEST_BAR / longest);
    String colour = client.withSentinels() ? "#9aa5b1" : "#1565c0";
    String seconds = format("%.2f s", figures.firstWrite() / 1000.0);
    String rect = "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"16\" fill=\"%s\"/>%n";
    return text(24, y, name(client), "normal")
        + format(rect, LEFT, y - 13, width, colour)
        + text(
            LEFT + width + 6, y, seconds + (figures.replaced() ? "" : ", no failover"), "normal");
  }

  private static String title(Fault fault) {
    return switch (fault) {
      case NONE -> "No fault";
      case KILL -> "The master crashes";
      case STOP -> "The master hangs";
      case SLOW -> "A command blocks the master for " + Fault.SLOW_SECONDS + " s";
      case SLOWER -> "A command blocks the master for " + Fault.SLOWER_SECONDS + " s";
      case CUT -> "The master's host is lost";
    };
  }

  static String name(ClientOption client) {
    String mode = client.withSentinels() ? ", Sentinels" : ", voters";
    return switch (client.subject()) {
      case README -> "Jedis Failover";
      case JEDIS -> "Jedis" + mode;
      case LETTUCE -> "Lettuce" + mode;
      case REDISSON -> "Redisson" + mode;
      default -> "Jedis Failover" + mode;
    };
  }

  private static String text(long x, int y, String text, String weight) {
    return format("<text x=\"%d\" y=\"%d\" font-weight=\"%s\">%s</text>%n", x, y, weight, text);
  }

  private static String format(String pattern, Object... values) {
    return String.format(Locale.ROOT, pattern, values);
  }
}
