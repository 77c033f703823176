package io.github.jedisfailover.comparison;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Injects faults into the master and prints the effect on each client's callers as a table of
 * medians, with the range in brackets. Each run has fresh servers and a fresh JVM, and the clients
 * take turns.
 *
 * <ul>
 *   <li>{@code --runs N}, default 3
 *   <li>{@code --client ours,lettuce,..}, see {@link Subject}; {@code jedis+sentinels} uses Redis
 *       Sentinels instead of embedded monitors. A suffix such as {@code @30} sets {@code downAfter}
 *       in seconds (default 1), or {@code unreachableAfter} for {@code readme} (default 3).
 *   <li>{@code --fault none,kill,stop,slow,slower,cut}. A cut drops the master's packets in a new
 *       network namespace, which needs root.
 *   <li>{@code --seconds N}: the duration of a fault, by default 8 more than the client's suffix,
 *       and at least 20 for {@code stop}. The command of {@code slow} always takes 8, and that of
 *       {@code slower} 15.
 *   <li>{@code --writer other}: the client only reads, and plain Jedis writes
 *   <li>{@code --chart FILE} for the SVG chart, by default {@code target/outage.svg}
 * </ul>
 */
public final class SideBySide {
  private static final String CLIENTS =
      "readme,jedis+sentinels@3,lettuce+sentinels@3,redisson+sentinels@3";
  private static final String ROW =
      "%-5s %-18s %18s %18s %18s %12s %12s %12s %18s %12s %10s %10s%n";

  private SideBySide() {}

  public static void main(String[] args) throws IOException, InterruptedException {
    int runs = Integer.parseInt(option(args, "--runs", "3"));
    System.out.printf(
        ROW,
        "fault",
        "client",
        "first write, ms",
        "longest write",
        "longest read",
        "threw, W",
        "W unknown",
        "threw, R",
        "read gap, ms",
        "stale reads",
        "backward",
        "failover");
    OutageChart chart = new OutageChart();
    for (String fault : option(args, "--fault", "kill,cut,stop,slow,slower").split(",")) {
      Map<String, List<Figures>> found = new LinkedHashMap<>();
      for (int run = 0; run < runs; run++) {
        for (String client : option(args, "--client", CLIENTS).split(",")) {
          long seconds =
              Fault.valueOf(fault.toUpperCase(Locale.ROOT))
                  .seconds(ClientOption.parse(client).detection());
          Figures figures =
              run(
                  "cut".equalsIgnoreCase(fault),
                  client,
                  fault,
                  option(args, "--seconds", Long.toString(seconds)),
                  option(args, "--writer", "own"));
          found.computeIfAbsent(client, c -> new ArrayList<>()).add(figures);
        }
      }
      found.forEach((client, figures) -> print(fault, client, figures));
      found.forEach((client, figures) -> chart.add(fault, client, figures));
      Files.writeString(Path.of(option(args, "--chart", "target/outage.svg")), chart.svg());
    }
    System.out.printf("%n%s", chart.longestReads());
  }

  static String option(String[] args, String name, String otherwise) {
    int at = Arrays.asList(args).indexOf(name);
    return at < 0 || at + 1 == args.length ? otherwise : args[at + 1];
  }

  private static Figures run(boolean ownNetwork, String... arguments)
      throws IOException, InterruptedException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    ProcessBuilder jvm =
        new ProcessBuilder(
            java, "-cp", System.getProperty("java.class.path"), OneFault.class.getName());
    jvm.command().addAll(List.of(arguments));
    if (ownNetwork) {
      jvm.command()
          .addAll(
              0, List.of("unshare", "--net", "sh", "-c", "ip link set lo up && exec \"$@\"", "sh"));
    }
    Process run = jvm.redirectErrorStream(true).start();
    String said = new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    run.waitFor();
    return said.lines()
        .filter(line -> line.startsWith("{"))
        .map(line -> new Gson().fromJson(line, Figures.class))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(List.of(arguments) + " broke off:\n" + said));
  }

  private static void print(String fault, String client, List<Figures> runs) {
    System.out.printf(
        ROW,
        fault,
        client,
        text(runs, Figures::firstWrite),
        text(runs, Figures::longestWrite),
        text(runs, Figures::longestRead),
        text(runs, Figures::failedWrites),
        text(runs, Figures::unknownWrites),
        text(runs, Figures::failedReads),
        text(runs, Figures::readGap),
        text(runs, Figures::staleReads),
        text(runs, Figures::backwardReads),
        runs.stream().filter(Figures::replaced).count() + " of " + runs.size());
  }

  private static String text(List<Figures> runs, ToLongFunction<Figures> figure) {
    long[] sorted = runs.stream().mapToLong(figure).sorted().toArray();
    long least = sorted[0];
    long most = sorted[sorted.length - 1];
    String median = Long.toString(sorted[sorted.length / 2]);
    return least == most ? median : median + " [" + least + "-" + most + "]";
  }
}
