package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.testsupport.Seeds;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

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

  /** How often each exemption may occur in 1,000 runs. {@link Tally} gives the reasons. */
  private static final Map<Tally, Integer> CAPS =
      Map.ofEntries(
          Map.entry(Tally.SECOND_GROUPS, 1),
          Map.entry(Tally.MISTAKEN_STRANGERS, 80),
          Map.entry(Tally.STRANGERS_AS_MASTER, 15),
          Map.entry(Tally.STRANGERS_AT_FOUNDING, 10),
          Map.entry(Tally.COPIED_STRANGERS, 30),
          Map.entry(Tally.EXCUSED_LOSSES, 2),
          Map.entry(Tally.WRITES_ON_NO_DISK, 12),
          Map.entry(Tally.BEYOND_ASSUMPTION, 200),
          Map.entry(Tally.OPERATOR_FOR_MEMBERS, 60),
          Map.entry(Tally.OPERATOR_FOR_DATA, 130),
          Map.entry(Tally.OPERATOR_AFTER_RECOVERY, 3),
          Map.entry(Tally.OPERATOR_BEYOND_ASSUMPTION, 180),
          Map.entry(Tally.NODE_LEFT_OUT, 5));

  @Test
  void staysSafeUnderFaultsAndRecoversAfterThem() {
    Map<Tally, Long> sums = play(false);
    if (SEEDS >= ENOUGH_FOR_TOTALS) {
      assertThat(sums.get(Tally.PRIVATE_ROUTES)).isGreaterThan(SEEDS / 5);
    }
  }

  @Test
  void followsHostNamesToOtherAddresses() {
    Map<Tally, Long> sums = play(true);

    if (SEEDS >= ENOUGH_FOR_TOTALS) {
      assertThat(sums.get(Tally.MOVES)).isGreaterThan(SEEDS / 2);
    }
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
    assertThat(sums.get(Tally.JOBS)).isGreaterThanOrEqualTo(SEEDS / 10);
    assertThat(sums.get(Tally.PAUSES)).isGreaterThanOrEqualTo(SEEDS / 10);
    assertThat(sums.get(Tally.UNREACHABLE_MASTERS)).isGreaterThanOrEqualTo(SEEDS / 200);
    assertThat(sums.get(Tally.SHUTDOWN_SWITCHOVERS)).isGreaterThanOrEqualTo(SEEDS / 200);
    CAPS.forEach(
        (tally, cap) -> {
          double expected = cap * SEEDS / 1_000.0;
          // Few seeds vary more.
          long most = (long) (expected + 2 * Math.sqrt(expected) + 1);
          assertThat(sums.get(tally)).as("%s", tally).isLessThanOrEqualTo(most);
        });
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
