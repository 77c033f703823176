package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.github.jedisfailover.testsupport.Seeds;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Real participants elect a leader on simulated nodes, under random faults. {@link RecordCheck},
 * {@link FenceCheck}, {@link WriteCheck}, {@link IdentityCheck} and {@link Ending} state what must
 * hold. A failure prints the events of its run, and {@code -Dsimulation.first=SEED
 * -Dsimulation.seeds=1} replays it.
 */
class ElectionSimulationTest {
  private static final long FIRST = Seeds.FIRST;
  private static final long ENOUGH_FOR_TOTALS = 25;
  private static final long SEEDS = Seeds.count(50, 500);

  @Test
  void staysSafeUnderFaultsAndRecoversAfterThem() {
    play(false);
  }

  @Test
  void followsHostNamesToOtherAddresses() {
    Map<Tally, Long> sums = play(true);
    assertThat(sums.get(Tally.SECOND_GROUPS)).isLessThanOrEqualTo(1 + SEEDS / 1_000);
    if (SEEDS >= ENOUGH_FOR_TOTALS) {
      assertThat(sums.get(Tally.MOVES)).isGreaterThan(SEEDS / 2);
    }
  }

  /**
   * Replicas replicate from an unrelated server, founders race, or a node receives the master's
   * address.
   */
  @ParameterizedTest
  @ValueSource(
      longs = {
        2344, 3418, 3551, 4964, 5346, 6929, 7849, 7897, 9235, 11672, 12034, 12779, 13543, 16952,
        17192
      })
  void survivesRareHistoriesWithNames(long seed) {
    assertThatCode(() -> new ElectionRun(seed, true, null).play()).doesNotThrowAnyException();
  }

  private static Map<Tally, Long> play(boolean names) {
    Map<Tally, Long> sums = new ConcurrentSkipListMap<>();
    SortedMap<Long, Throwable> failures = new ConcurrentSkipListMap<>();
    LongStream.range(FIRST, FIRST + SEEDS)
        .parallel()
        .forEach(
            seed -> {
              ElectionRun run = new ElectionRun(seed, names, null);
              try {
                run.play();
              } catch (AssertionError | RuntimeException e) {
                System.out.println("seed " + seed + " fails: " + e);
                failures.put(seed, e);
              }
              for (Tally tally : Tally.values()) {
                sums.merge(tally, run.world.count(tally), Long::sum);
              }
            });
    System.out.printf("simulation of node election: %d seeds from %d, %s%n", SEEDS, FIRST, sums);
    if (!failures.isEmpty()) {
      long first = failures.firstKey();
      throw new AssertionError(
          "seeds " + failures.keySet() + " fail. The first:\n" + trace(first, names),
          failures.get(first));
    }
    if (SEEDS >= ENOUGH_FOR_TOTALS) {
      assertEnoughHasHappened(sums);
    }
    return sums;
  }

  private static void assertEnoughHasHappened(Map<Tally, Long> sums) {
    Map.of(
            Tally.ELECTIONS, SEEDS * 5 / 4,
            Tally.FAILOVERS, SEEDS / 4,
            Tally.RECOVERIES, SEEDS / 25,
            Tally.MEMBER_CHANGES, SEEDS / 10,
            Tally.ORDERS_DONE, SEEDS / 20,
            Tally.BLANK_RESTARTS, SEEDS / 10,
            Tally.OLD_REGISTER_RESTARTS, SEEDS / 10,
            Tally.LEASES, SEEDS,
            Tally.ACKNOWLEDGED_WRITES, SEEDS * 10)
        .forEach(
            (tally, least) ->
                assertThat(sums.get(tally)).as("%s", tally).isGreaterThanOrEqualTo(least));
    assertThat(sums.get(Tally.UNREACHABLE_MASTERS)).isGreaterThanOrEqualTo(SEEDS / 200);
    assertThat(sums.get(Tally.SHUTDOWN_SWITCHOVERS)).isGreaterThanOrEqualTo(SEEDS / 200);
    long operators =
        sums.get(Tally.OPERATOR_FOR_MEMBERS)
            + sums.get(Tally.OPERATOR_FOR_DATA)
            + sums.get(Tally.OPERATOR_AFTER_RECOVERY)
            + sums.get(Tally.OPERATOR_BEYOND_ASSUMPTION);
    assertThat(operators).as("runs that needed an operator").isLessThanOrEqualTo(SEEDS / 2);
  }

  @Test
  void aSeedAlwaysGivesTheSameRun() {
    assertThat(trace(FIRST, false)).isEqualTo(trace(FIRST, false));
    assertThat(trace(FIRST, true)).isEqualTo(trace(FIRST, true));
  }

  private static String trace(long seed, boolean names) {
    StringBuilder trace = new StringBuilder();
    try {
      new ElectionRun(seed, names, trace).play();
    } catch (AssertionError | RuntimeException e) {
      trace.append(e.getMessage());
    }
    return trace.toString();
  }
}
