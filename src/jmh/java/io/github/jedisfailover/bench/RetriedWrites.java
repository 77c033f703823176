package io.github.jedisfailover.bench;

import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Counts the exceptions and the duplicates of a {@link FailoverUnderWrites}, without and with
 * {@code retryWrites}. Each round has a crash and a lost host, both paced and at saturation. It
 * needs iptables. Options, in addition to those of {@link DelayedNetwork#run(Options, Class)}:
 *
 * <ul>
 *   <li>{@code --rounds-off N}: the rounds without {@code retryWrites} (default 1)
 *   <li>{@code --rounds N}: the rounds with it (default 5)
 * </ul>
 */
public final class RetriedWrites {
  private static final List<Boolean> BOTH = List.of(false, true);

  private RetriedWrites() {}

  public static void main(String[] args) throws IOException, InterruptedException {
    Options options = DelayedNetwork.options(args, "--rounds-off", "--rounds");
    if (!DelayedNetwork.containsThisJvm()) {
      DelayedNetwork.run(options, RetriedWrites.class);
      return;
    }
    String off = row(false, options.number("--rounds-off", 1));
    String on = row(true, options.number("--rounds", 5));
    System.out.printf(
        "%n| `retryWrites` | Faults | Faults without an exception | Exceptions per fault"
            + " | Writes applied twice |%n|---|--:|--:|--:|--:|%n%s%n%s%n",
        off, on);
  }

  private static String row(boolean retries, int rounds) throws InterruptedException {
    List<FailoverUnderWrites.Result> results = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      for (boolean saturated : BOTH) {
        for (boolean losesHost : BOTH) {
          results.add(measure(retries, saturated, losesHost));
        }
      }
    }
    return String.format(
        Locale.ROOT,
        "| %s | %d | %d | %.1f | %d |",
        retries ? "On" : "Off",
        results.size(),
        results.stream().filter(result -> result.exceptions() == 0).count(),
        results.stream().mapToInt(FailoverUnderWrites.Result::exceptions).average().orElse(0),
        results.stream().mapToInt(FailoverUnderWrites.Result::duplicates).sum());
  }

  private static FailoverUnderWrites.Result measure(
      boolean retries, boolean saturated, boolean losesHost) throws InterruptedException {
    try (RedisServers servers = RedisServers.open();
        FailoverUnderWrites failover = new FailoverUnderWrites(servers, retries)) {
      FailoverUnderWrites.Result result = failover.run(saturated, losesHost);
      System.out.printf(
          "retryWrites %-5s %-9s %-9s %s%n",
          retries, saturated ? "saturated" : "paced", losesHost ? "lost host" : "crash", result);
      return result;
    }
  }
}
