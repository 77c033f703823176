package io.github.jedisfailover.model;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.jedisfailover.testing.Partition;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Seeds;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs random programs through every type of client, with and without faults, and checks that the
 * client keeps its guarantees.
 *
 * <ul>
 *   <li>By default a fixed set of seeds runs, which takes about four minutes. {@code
 *       -Dmodel.first=N} alone omits those below N. The gate runs only eight of them. If none has
 *       retried a write, {@link FixedSeeds#LIKELY_RETRY} must do so.
 *   <li>{@code -Dseeds.start=N -Dseeds.seconds=S} runs new seeds of each range in turn, and at
 *       least one of each.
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
 *   <li>The seeds from 7000000 on use {@code asPool()} of the client or of a view, and draw their
 *       kind of scenario from the earlier ranges. Some threads keep one object through all faults,
 *       and the others borrow one for each step.
 *   <li>A third of the seeds in each range have {@link Substitutes} in their programs and a
 *       multiplexed slow read. {@code -Dmodel.substitutes=true} leaves out the other new seeds.
 *   <li>Half of the seeds use {@code retryWrites}, which relaxes no guarantee. {@code
 *       -Dmodel.retryWrites=true} leaves out the other new seeds.
 *   <li>{@code -Dmodel.ioThreads=N} sets {@code io-threads} on the servers.
 * </ul>
 */
@NeedsRedis7("EVAL_RO")
@Tag("random")
@Tag("virtual")
class ClientModelIT {
  private static final int RANGES = 8;
  private static final int FIRST_RANGE_WITH_VIRTUAL_THREADS = 6;
  private static final long RANGE_SIZE = 1_000_000;

  /** A single failover may find no write in flight, or outlast {@code callTimeout}. */
  private static final int ENOUGH_FOR_A_RETRY = 8;

  private long chancesToRetry;
  private long absentRetries;

  @AfterEach
  void writesWereRetried() {
    String totals =
        absentRetries + " absent retries in " + chancesToRetry + " failovers under load";
    System.out.println(totals);
    assertTrue(absentRetries > 0 || chancesToRetry < ENOUGH_FOR_A_RETRY, totals);
  }

  @TestFactory
  Stream<DynamicTest> keepsItsGuarantees() {
    return seeds()
        .mapToObj(
            seed ->
                dynamicTest(
                    "seed " + seed,
                    () -> Seeds.runOne(seed, "-Dmodel.seed=" + seed, this::replay)));
  }

  /** The stream is lazy, so a limit on its time includes the runs of the seeds. */
  private LongStream seeds() {
    OptionalLong first = Seeds.option("model.first", 0);
    OptionalLong minutes = Seeds.option("model.minutes", 0);
    if (minutes.isPresent()) {
      return new Seeds.LongRun(first.orElse(1000), Duration.ofMinutes(minutes.getAsLong()))
          .seeds(1)
          .filter(ClientModelIT::canRun);
    }
    String given = System.getProperty("model.seed");
    if (given != null) {
      return parse(given);
    }
    return Seeds.longRun()
        .map(run -> run.seeds(RANGES).map(ClientModelIT::spread).filter(ClientModelIT::canRun))
        .orElseGet(() -> fixedSeeds().filter(seed -> seed >= first.orElse(0)));
  }

  /** Continues until a write was retried, or so many failovers have passed that one is required. */
  private LongStream fixedSeeds() {
    long runs = ENOUGH_FOR_A_RETRY / Scenario.draw(FixedSeeds.LIKELY_RETRY).chancesToRetry();
    return LongStream.concat(
        parse(FixedSeeds.of(Seeds.tier())),
        LongStream.generate(() -> FixedSeeds.LIKELY_RETRY)
            .limit(runs)
            .filter(seed -> absentRetries == 0));
  }

  private static LongStream parse(String seeds) {
    if (!seeds.matches("\\d{1,18}(,\\d{1,18})*")) {
      throw new IllegalArgumentException(
          "model.seed must be whole numbers separated by commas, was '" + seeds + "'");
    }
    return Stream.of(seeds.split(",")).mapToLong(Long::parseLong);
  }

  /** Maps consecutive numbers to the ranges in turn. Multiples of four use platform threads. */
  private static long spread(long number) {
    long range = number % RANGES;
    boolean platformOnly =
        range >= FIRST_RANGE_WITH_VIRTUAL_THREADS && Caller.Kind.VIRTUAL.factory().isEmpty();
    return range * RANGE_SIZE + number / RANGES * (platformOnly ? 4 : 1) % RANGE_SIZE;
  }

  private void replay(long seed) {
    Scenario scenario = Scenario.draw(seed);
    assumeTrue(missing(scenario).isEmpty(), () -> missing(scenario));
    ScenarioRun run = runAndPrint(scenario);
    chancesToRetry += scenario.chancesToRetry();
    absentRetries += run.absentRetries();
    assertTrue(run.passed(), run::report);
  }

  private static boolean canRun(long seed) {
    Scenario scenario = Scenario.draw(seed);
    if (Boolean.getBoolean("model.substitutes") && !scenario.setup().substitutes()
        || Boolean.getBoolean("model.retryWrites") && !scenario.setup().retryWrites()) {
      return false;
    }
    String missing = missing(scenario);
    if (!missing.isEmpty()) {
      System.out.println("seed " + seed + " skipped: " + missing);
    }
    return missing.isEmpty();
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
