package io.github.jedisfailover.bench;

import java.util.Locale;
import java.util.Set;
import java.util.function.Function;

/**
 * The result of one client in one row of {@link InterfaceSpeed}. Each figure is the median of its
 * rounds.
 *
 * @param threads 0 for the paced load, whose figure is a latency in milliseconds
 * @param figure otherwise the requests per second
 * @param ratio to the first peer in the same round
 * @param ratioToWait the same for Lettuce with {@code WAIT}; NaN if that took no part
 */
record Cell(
    Workload workload,
    int bytes,
    int threads,
    String client,
    double figure,
    double ratio,
    double ratioToWait,
    double clientMicros,
    double masterMicros,
    double replicaMicros) {

  static final int PACED = 0;
  static final String HEADER =
      "%-11s %6s %7s %10s %6s %6s %8s %8s %8s  %s"
          .formatted(
              "workload",
              "bytes",
              "threads",
              "per s, ms",
              "ratio",
              "/ WAIT",
              "JVM, us",
              "master",
              "replica",
              "client");

  static Cell of(
      Workload workload, int bytes, int threads, String client, Rounds<ServerMeter.Turn> rounds) {
    Function<ServerMeter.Turn, Double> figure =
        threads == PACED ? ServerMeter.Turn::medianMillis : ServerMeter.Turn::perSecond;
    Set<String> clients = rounds.turns().keySet();
    return new Cell(
        workload,
        bytes,
        threads,
        client,
        rounds.median(client, figure),
        Turns.median(rounds.ratios(client, clients.iterator().next(), figure)),
        clients.contains(Contenders.LETTUCE_WITH_WAIT)
            ? Turns.median(rounds.ratios(client, Contenders.LETTUCE_WITH_WAIT, figure))
            : Double.NaN,
        rounds.median(client, ServerMeter.Turn::clientMicros),
        rounds.median(client, ServerMeter.Turn::masterMicros),
        rounds.median(client, ServerMeter.Turn::replicaMicros));
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%-11s %6d %7s %10s %6.2f %6.2f %8.1f %8.1f %8.1f  %s",
        workload,
        bytes,
        threads == PACED ? "paced" : threads,
        String.format(Locale.ROOT, threads == PACED ? "%.2f" : "%.0f", figure),
        ratio,
        ratioToWait,
        clientMicros,
        masterMicros,
        replicaMicros,
        client);
  }
}
