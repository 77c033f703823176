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
          Map.entry(Tally.BEYOND_ASSUMPTION, 80),
          Map.entry(Tally.OPERATOR_FOR_MEMBERS, 60),
          Map.entry(Tally.OPERATOR_FOR_DATA, 205),
          Map.entry(Tally.OPERATOR_AFTER_RECOVERY, 3),
          Map.entry(Tally.OPERATOR_BEYOND_ASSUMPTION, 110),
          Map.entry(Tally.NODE_LEFT_OUT, 5));

  /** The same for {@link RestartRun}. */
  private static final Map<Tally, Integer> RESTART_CAPS =
      Map.ofEntries(
          Map.entry(Tally.OUTDATED_FILES, 12),
          Map.entry(Tally.SECOND_GROUPS, 0),
          Map.entry(Tally.MISTAKEN_STRANGERS, 2),
          Map.entry(Tally.STRANGERS_AS_MASTER, 1),
          Map.entry(Tally.STRANGERS_AT_FOUNDING, 0),
          Map.entry(Tally.COPIED_STRANGERS, 5),
          Map.entry(Tally.EXCUSED_LOSSES, 0),
          Map.entry(Tally.WRITES_ON_NO_DISK, 1),
          Map.entry(Tally.BEYOND_ASSUMPTION, 3),
          Map.entry(Tally.OPERATOR_FOR_MEMBERS, 3),
          Map.entry(Tally.OPERATOR_FOR_DATA, 190),
          Map.entry(Tally.OPERATOR_AFTER_RECOVERY, 35),
          Map.entry(Tally.OPERATOR_BEYOND_ASSUMPTION, 3),
          Map.entry(Tally.NODE_LEFT_OUT, 2));

  private enum Kind {
    ADDRESSES,
    NAMES,
    RESTARTS;

    RandomRun run(long seed, StringBuilder story) {
      return this == RESTARTS
          ? new RestartRun(seed, story)
          : new ElectionRun(seed, this == NAMES, story);
    }
  }

  @Test
  void staysSafeUnderFaultsAndRecoversAfterThem() {
    Map<Tally, Long> sums = play(Kind.ADDRESSES, SEEDS);
    if (SEEDS >= ENOUGH_FOR_TOTALS) {
      assertEnoughHasHappened(sums);
      assertThat(sums.get(Tally.PRIVATE_ROUTES)).isGreaterThan(SEEDS / 5);
    }
  }

  @Test
  void followsHostNamesToOtherAddresses() {
    Map<Tally, Long> sums = play(Kind.NAMES, SEEDS);
    if (SEEDS >= ENOUGH_FOR_TOTALS) {
      assertEnoughHasHappened(sums);
      assertThat(sums.get(Tally.MOVES)).isGreaterThan(SEEDS / 2);
    }
  }

  @Test
  void electsWhileOneNodeIsDownAndOthersRestart() {
    long seeds = Seeds.count(30, 200);
    Map<Tally, Long> sums = play(Kind.RESTARTS, seeds);
    if (seeds >= ENOUGH_FOR_TOTALS) {
      assertAtLeast(
          sums,
          Map.of(
              Tally.SAVED_ELECTIONS,
              seeds / 2,
              Tally.DEMANDED_RECOVERIES,
              seeds / 5,
              Tally.SLOW_REWRITES,
              seeds / 10,
              Tally.FAILED_REWRITES,
              seeds / 10,
              Tally.CRASHES_BEFORE_REWRITE,
              seeds / 40,
              Tally.RESTORED_DISKS,
              seeds / 100,
              Tally.MOVES,
              seeds / 5,
              Tally.LEASES,
              seeds,
              Tally.ACKNOWLEDGED_WRITES,
              seeds * 10));
      assertCapped(sums, RESTART_CAPS, seeds);
    }
  }

  private static Map<Tally, Long> play(Kind kind, long seeds) {
    Map<Tally, Long> sums = new ConcurrentSkipListMap<>();
    SortedMap<Long, Throwable> failures = new ConcurrentSkipListMap<>();
    LongStream.range(FIRST, FIRST + seeds)
        .parallel()
        .forEach(
            seed -> {
              RandomRun run = kind.run(seed, null);
              try {
                run.play();
              } catch (AssertionError | RuntimeException e) {
                System.out.println("seed " + seed + " fails: " + e);
                failures.put(seed, e);
              }
              for (Tally tally : Tally.values()) {
                sums.merge(tally, run.world().count(tally), Long::sum);
              }
            });
    System.out.printf(
        "simulation of node election (%s): %d seeds from %d, %s%n", kind, seeds, FIRST, sums);
    if (!failures.isEmpty()) {
      long first = failures.firstKey();
      throw new AssertionError(
          "seeds " + failures.keySet() + " fail. The first:\n" + trace(first, kind),
          failures.get(first));
    }
    return sums;
  }

  private static void assertEnoughHasHappened(Map<Tally, Long> sums) {
    assertAtLeast(
        sums,
        Map.of(
            Tally.ELECTIONS, SEEDS * 5 / 4,
            Tally.FAILOVERS, SEEDS / 4,
            Tally.RECOVERIES, SEEDS / 25,
            Tally.MEMBER_CHANGES, SEEDS / 10,
            Tally.ORDERS_DONE, SEEDS / 20,
            Tally.BLANK_RESTARTS, SEEDS / 10,
            Tally.OLD_REGISTER_RESTARTS, SEEDS / 10,
            Tally.LEASES, SEEDS,
            Tally.ACKNOWLEDGED_WRITES, SEEDS * 10));
    assertThat(sums.get(Tally.JOBS)).isGreaterThanOrEqualTo(SEEDS / 10);
    assertThat(sums.get(Tally.PAUSES)).isGreaterThanOrEqualTo(SEEDS / 10);
    assertThat(sums.get(Tally.UNREACHABLE_MASTERS)).isGreaterThanOrEqualTo(SEEDS / 200);
    assertThat(sums.get(Tally.SHUTDOWN_SWITCHOVERS)).isGreaterThanOrEqualTo(SEEDS / 200);
    assertCapped(sums, CAPS, SEEDS);
  }

  private static void assertAtLeast(Map<Tally, Long> sums, Map<Tally, Long> minimums) {
    minimums.forEach(
        (tally, least) ->
            assertThat(sums.get(tally)).as("%s", tally).isGreaterThanOrEqualTo(least));
  }

  private static void assertCapped(Map<Tally, Long> sums, Map<Tally, Integer> caps, long seeds) {
    caps.forEach(
        (tally, cap) -> {
          double expected = cap * seeds / 1_000.0;
          // Few seeds vary more.
          long most = (long) (expected + 2 * Math.sqrt(expected) + 1);
          assertThat(sums.get(tally)).as("%s", tally).isLessThanOrEqualTo(most);
        });
  }

  /** In this run, a former leader returns after its successor has seen a rewrite fail. */
  @Test
  void anEarlierSuccessDoesNotMarkAFailingNodeAsSaved() {
    RandomRun run = Kind.RESTARTS.run(3_955, null);
    run.play();
    assertThat(run.world().count(Tally.FAILED_REWRITES)).isPositive();
  }

  @Test
  void aSeedAlwaysGivesTheSameRun() {
    for (Kind kind : Kind.values()) {
      assertThat(trace(FIRST, kind)).isEqualTo(trace(FIRST, kind));
    }
  }

  private static String trace(long seed, Kind kind) {
    StringBuilder trace = new StringBuilder();
    try {
      kind.run(seed, trace).play();
    } catch (AssertionError | RuntimeException e) {
      trace.append(e.getMessage());
    }
    return trace.toString();
  }
}
