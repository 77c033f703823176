package io.github.jedisfailover.model;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.jedisfailover.testing.Partition;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs random programs through every type of client, with and without faults, and checks that the
 * client keeps its guarantees.
 *
 * <ul>
 *   <li>By default a fixed set of seeds runs, which takes about three minutes. {@code
 *       -Dmodel.first=N} alone omits those below N.
 *   <li>{@code -Dmodel.seed=N} replays one seed, or several that are separated by commas. A seed
 *       determines the configuration, the programs and the faults, but not the timing of threads,
 *       so a race may need several replays.
 *   <li>{@code -Dmodel.first=N -Dmodel.minutes=M} runs the seeds from N on for M minutes. It
 *       continues after failures and lists all of them at the end.
 *   <li>The seeds from 1000000 on use node election, whose leader is also closed or frozen.
 *   <li>The seeds from 2000000 on use the client-side cache with voters, and those from 3000000 on
 *       with node election. Their faults include partitions. A seed with a partition is skipped
 *       without root and iptables.
 *   <li>The seeds from 4000000 on use small pools and long socket timeouts, and add a {@link Trial}
 *       each with a full pool, frozen replicas and a demotion by hand. They draw the election mode
 *       and the cache.
 *   <li>The seeds from 5000000 on run only two trials: slow reads, and a stall of the master
 *       without a failover. They draw the election mode.
 *   <li>The seeds from 6000000 on interrupt the callers in every phase, and most add an {@link
 *       InterruptTrial}. Multiples of four use platform threads. The others use virtual threads,
 *       and are skipped before Java 21.
 *   <li>{@code -Dmodel.ioThreads=N} sets {@code io-threads} on the servers.
 * </ul>
 */
@NeedsRedis7("EVAL_RO")
class ClientModelIT {
  /**
   * These seeds cover all conditions, client types and durabilities, a paused JVM, and a leader of
   * node election that is closed as the master crashes. Two use the cache, and those from 4000000
   * on add trials. Seed 5192386 has concurrent slow reads under {@code within} after a fast run,
   * and a stall with every style of write. Those from 6000000 on interrupt durable writes of every
   * client type. Most of them have found a fault. Any change to the order of the draws gives them
   * other scenarios, so check what they cover after such a change.
   */
  private static final String SHORT_ROUND =
      "12,13,32,39,40,47,136,138,451,567,1000011,2000020,2000039,4000000,4000004,4000005,4000008,4000009,5192386"
          + ",6000002,6000003,6000010,6000016,6000045";

  @TestFactory
  Stream<DynamicTest> keepsItsGuarantees() {
    Long minutes = Long.getLong("model.minutes");
    if (minutes != null) {
      long first = Long.getLong("model.first", 1000);
      return Stream.of(
          dynamicTest("seeds from " + first, () -> explore(first, Duration.ofMinutes(minutes))));
    }
    return Stream.of(System.getProperty("model.seed", SHORT_ROUND).split(","))
        .map(Long::parseLong)
        .filter(
            seed ->
                System.getProperty("model.seed") != null || seed >= Long.getLong("model.first", 0))
        .map(seed -> dynamicTest("seed " + seed, () -> replay(seed)));
  }

  private static void replay(long seed) {
    Scenario scenario = Scenario.draw(seed);
    assumeTrue(missing(scenario).isEmpty(), () -> missing(scenario));
    ScenarioRun run = runAndPrint(scenario);
    assertTrue(run.passed(), run::report);
  }

  private static void explore(long first, Duration time) {
    List<String> failures = new ArrayList<>();
    long end = System.nanoTime() + time.toNanos();
    long seed = first;
    do {
      Scenario scenario = Scenario.draw(seed++);
      if (!missing(scenario).isEmpty()) {
        System.out.println("seed " + scenario.seed() + " skipped: " + missing(scenario));
        continue;
      }
      ScenarioRun run = runAndPrint(scenario);
      if (!run.passed()) {
        failures.add(run.report());
      }
    } while (end - System.nanoTime() > 0);
    String heading = "%d of the seeds %d to %d failed".formatted(failures.size(), first, seed - 1);
    System.out.println(heading);
    assertTrue(failures.isEmpty(), () -> heading + "\n" + String.join("\n", failures));
  }

  /** Returns why the scenario cannot run here, or an empty string if it can. */
  private static String missing(Scenario scenario) {
    if (scenario.threads().factory().isEmpty()) {
      return "no virtual threads";
    }
    return scenario.hasPartitions() ? Partition.missing() : "";
  }

  private static ScenarioRun runAndPrint(Scenario scenario) {
    long start = System.nanoTime();
    ScenarioRun run = ScenarioRun.of(scenario);
    long millis = Duration.ofNanos(System.nanoTime() - start).toMillis();
    System.out.println(millis + " ms: " + (run.passed() ? run.summary() : run.report()));
    return run;
  }
}
