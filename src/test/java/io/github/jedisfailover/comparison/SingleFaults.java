package io.github.jedisfailover.comparison;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.comparison.SingleFaultLedger.Result;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Prints the lost writes and the exceptions of each {@link SingleFault} as a Markdown table. It
 * fails if a write was applied twice, or if a {@code replicated} write was lost. Each run has fresh
 * servers and JVMs, whose logs are in {@code target/single-faults}. It needs Linux, and the faults
 * that drop packets need root and iptables.
 *
 * <ul>
 *   <li>{@code --faults crash,lag,host,partition3,partition20,freeze,replica,switchover}, default
 *       all
 *   <li>{@code --durabilities async,replicated}, default both. The latter leaves the setting out.
 *   <li>{@code --runs N}, default 1. A row shows the sums and the longest call of its runs.
 * </ul>
 */
public final class SingleFaults {
  private static final Path LOGS = Path.of("target", "single-faults");
  private static final long SETTLE_SECONDS = 3;

  private SingleFaults() {}

  public static void main(String[] args) throws IOException, InterruptedException {
    int runs = Integer.parseInt(SideBySide.option(args, "--runs", "1"));
    if (runs < 1) {
      throw new IllegalArgumentException("--runs must be at least 1, was " + runs);
    }
    List<SingleFault> faults = faults(SideBySide.option(args, "--faults", ""));
    String[] durabilities =
        SideBySide.option(args, "--durabilities", "async,replicated").split(",", -1);
    Files.createDirectories(LOGS);
    System.out.println("| Fault | Durability | Lost | Reported | Exceptions | Longest call |");
    System.out.println("|---|---|--:|--:|--:|--:|");
    List<String> violations = new ArrayList<>();
    for (SingleFault fault : faults) {
      for (String durability : durabilities) {
        Result total = run(fault, durability, 1);
        for (int run = 2; run <= runs; run++) {
          total = total.plus(run(fault, durability, run));
        }
        System.out.printf("| %s | `%s` | %s |%n", fault.title(), durability, total.cells());
        if (total.twice() > 0 || ("replicated".equals(durability) && total.lost() > 0)) {
          violations.add(fault + " with " + durability + ": " + total);
        }
      }
    }
    if (!violations.isEmpty()) {
      throw new IllegalStateException("Writes were lost or applied twice: " + violations);
    }
  }

  private static List<SingleFault> faults(String names) {
    return names.isEmpty()
        ? List.of(SingleFault.values())
        : Stream.of(names.toUpperCase(Locale.ROOT).split(",", -1))
            .map(SingleFault::valueOf)
            .toList();
  }

  private static Result run(SingleFault fault, String durability, int run)
      throws IOException, InterruptedException {
    String name = fault.name().toLowerCase(Locale.ROOT) + "-" + durability + "-" + run;
    SingleFaultLedger ledger = new SingleFaultLedger();
    try (SingleFaultStage stage = new SingleFaultStage()) {
      stage.startServers(fault.dropsPackets());
      stage.startApplications(durability, LOGS.resolve(name), ledger::note);
      settle(stage, ledger);
      long faultNanos = System.nanoTime();
      fault.inject(stage);
      settle(stage, ledger);
      stage.stopApplications();
      Object ids = stage.group().master().command("LRANGE", SingleFaultApplication.KEY, "0", "-1");
      return ledger.result((List<?>) ids, faultNanos);
    }
  }

  /** Waits until there is one master and every thread writes, and then leaves time for reports. */
  private static void settle(SingleFaultStage stage, SingleFaultLedger ledger)
      throws InterruptedException {
    await("one master").atMost(Waits.DEFAULT).until(() -> stage.group().masters().size() == 1);
    long now = System.nanoTime();
    int threads = SingleFaultStage.APPLICATIONS.size() * SingleFaultApplication.THREADS;
    await("a write of every thread")
        .atMost(Waits.DEFAULT)
        .until(() -> ledger.writersSince(now) == threads);
    TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
  }
}
