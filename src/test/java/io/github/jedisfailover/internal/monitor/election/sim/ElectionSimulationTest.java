package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.testsupport.Seeds;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Real participants elect a leader on simulated nodes, under random faults. {@link RecordCheck},
 * {@link FenceCheck}, {@link WriteCheck}, {@link IdentityCheck}, {@link HangCheck}, {@link
 * ScriptCheck}, {@link Scripts} and {@link Ending} state what must hold. A failure prints the
 * events of its run, and {@code -Dsimulation.first=SEED -Dsimulation.seeds=1} replays it.
 */
class ElectionSimulationTest {
  private static final long ENOUGH_FOR_TOTALS = 25;

  /** The rarest events are required once in 200 runs, so the gate needs that many. */
  private static final Seeds SEEDS = Seeds.simulation(100, 500);

  /** The rarest event of {@link RestartRun} is required once in 100 runs. */
  private static final Seeds RESTART_SEEDS = Seeds.simulation(100, 200);

  private static final Seeds SLOW_SEEDS = Seeds.simulation(30, 200);

  private static final Seeds SCRIPT_SEEDS = Seeds.simulation(30, 500);

  private static final Seeds SINGLE_FAULT_SEEDS = Seeds.simulation(50, 500);
  private static final Seeds FIXED_ROLE_SEEDS = Seeds.simulation(30, 200);

  /** How often each exemption may occur in 1,000 runs. {@link Tally} gives the reasons. */
  private static final Map<Tally, Integer> CAPS =
      Map.ofEntries(
          Map.entry(Tally.OUTDATED_FILES, 1),
          Map.entry(Tally.SECOND_GROUPS, 1),
          Map.entry(Tally.MISTAKEN_STRANGERS, 80),
          Map.entry(Tally.STRANGERS_AS_MASTER, 15),
          Map.entry(Tally.STRANGERS_AT_FOUNDING, 10),
          Map.entry(Tally.COPIED_STRANGERS, 30),
          Map.entry(Tally.EXCUSED_LOSSES, 2),
          Map.entry(Tally.WRITES_ON_NO_DISK, 12),
          Map.entry(Tally.BEYOND_ASSUMPTION, 80),
          Map.entry(Tally.OPERATOR_FOR_MEMBERS, 60),
          Map.entry(Tally.LOSSES_AFTER_RESTARTS, 20),
          Map.entry(Tally.LOSSES_BY_FIXED_ROLES, 20),
          Map.entry(Tally.LOSSES_WITHOUT_LEADER, 3),
          Map.entry(Tally.LOSSES_BY_EARLIER_DISK, 1),
          Map.entry(Tally.OPERATOR_FOR_DATA, 35),
          Map.entry(Tally.OPERATOR_WITH_STRICT, 75),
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
          Map.entry(Tally.LOSSES_AFTER_RESTARTS, 15),
          Map.entry(Tally.LOSSES_BY_FIXED_ROLES, 10),
          Map.entry(Tally.LOSSES_WITHOUT_LEADER, 0),
          Map.entry(Tally.LOSSES_BY_EARLIER_DISK, 0),
          Map.entry(Tally.OPERATOR_FOR_DATA, 10),
          Map.entry(Tally.OPERATOR_WITH_STRICT, 150),
          Map.entry(Tally.OPERATOR_AFTER_RECOVERY, 35),
          Map.entry(Tally.OPERATOR_BEYOND_ASSUMPTION, 3),
          Map.entry(Tally.NODE_LEFT_OUT, 2));

  private enum Kind {
    ADDRESSES,
    NAMES,
    SLOW,
    SCRIPTS,
    RESTARTS,
    FIXED_ROLES,
    SINGLE_FAULTS;

    RandomRun run(long seed, StringBuilder story) {
      return switch (this) {
        case ADDRESSES, NAMES -> new ElectionRun(seed, this == NAMES, story);
        case SLOW -> ElectionRun.slow(seed, story);
        case SCRIPTS -> ElectionRun.withScripts(seed, story);
        case RESTARTS -> new RestartRun(seed, story);
        case FIXED_ROLES -> new FixedRolesRun(seed, story);
        case SINGLE_FAULTS -> new SingleFaultRun(seed, story);
      };
    }
  }

  private final Map<Tally, Long> sums = new ConcurrentSkipListMap<>();

  @Test
  @Tag("random")
  void staysSafeUnderFaultsAndRecoversAfterThem() {
    play(Kind.ADDRESSES, SEEDS)
        .checkFrom(
            ENOUGH_FOR_TOTALS,
            seeds -> {
              assertEnoughHasHappened(seeds);
              assertThat(sums.get(Tally.PRIVATE_ROUTES)).isGreaterThan(seeds / 5);
            });
  }

  @Test
  @Tag("random")
  void followsHostNamesToOtherAddresses() {
    play(Kind.NAMES, SEEDS)
        .checkFrom(
            ENOUGH_FOR_TOTALS,
            seeds -> {
              assertEnoughHasHappened(seeds);
              assertThat(sums.get(Tally.MOVES)).isGreaterThan(seeds / 2);
            });
  }

  @Test
  @Tag("random")
  void staysSafeWithALeaderThatIsSlowThroughout() {
    play(Kind.SLOW, SLOW_SEEDS)
        .checkFrom(
            ENOUGH_FOR_TOTALS,
            seeds -> {
              assertAtLeast(
                  sums,
                  Map.of(
                      Tally.SLOW_LEADER_STEPS,
                      seeds * 10,
                      Tally.FAILOVERS,
                      seeds / 4,
                      Tally.LEASES,
                      seeds,
                      Tally.ACKNOWLEDGED_WRITES,
                      seeds * 10));
              assertCapped(sums, CAPS, seeds);
            });
  }

  @Test
  @Tag("random")
  void killsScriptsThatBlockOneOrTwoNodes() {
    play(Kind.SCRIPTS, SCRIPT_SEEDS)
        .checkFrom(
            ENOUGH_FOR_TOTALS,
            seeds -> {
              assertAtLeast(
                  sums,
                  Map.of(
                      Tally.KILLED_SCRIPTS, seeds,
                      Tally.LEADERLESS_KILLS, seeds / 4,
                      Tally.SCRIPTS_WITHOUT_MAJORITY, seeds / 10,
                      Tally.SCRIPT_FAILOVERS, seeds / 50));
              assertCapped(sums, CAPS, seeds);
            });
  }

  @Test
  @Tag("random")
  void electsWhileOneNodeIsDownAndOthersRestart() {
    play(Kind.RESTARTS, RESTART_SEEDS)
        .checkFrom(
            ENOUGH_FOR_TOTALS,
            seeds -> {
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
            });
  }

  @Test
  @Tag("random")
  void keepsSavedWritesOnServersWithFixedRoles() {
    play(Kind.FIXED_ROLES, FIXED_ROLE_SEEDS)
        .checkFrom(
            ENOUGH_FOR_TOTALS,
            seeds ->
                assertAtLeast(
                    sums, Map.of(Tally.FAILOVERS, seeds, Tally.DEMANDED_RECOVERIES, seeds)));
  }

  @Test
  @Tag("random")
  void losesNoWriteInASingleFault() {
    play(Kind.SINGLE_FAULTS, SINGLE_FAULT_SEEDS)
        .checkFrom(
            ENOUGH_FOR_TOTALS,
            seeds -> {
              assertAtLeast(
                  sums, Map.of(Tally.FAILOVERS, seeds / 2, Tally.ACKNOWLEDGED_WRITES, seeds * 100));
              assertThat(sums.get(Tally.EXCUSED_LOSSES) + sums.get(Tally.OUTDATED_FILES)).isZero();
            });
  }

  private Seeds.Range play(Kind kind, Seeds seeds) {
    Seeds.Range range = seeds.runInParallel(seed -> play(kind, seed));
    System.out.printf("simulation of node election (%s): %s, %s%n", kind, range, sums);
    return range;
  }

  /** In every fourth run, some replicas get the verdict that they have diverged. */
  private static RandomRun withVerdicts(RandomRun run, long seed) {
    run.world().reportsErrors = seed % 4 == 3;
    return run;
  }

  private void play(Kind kind, long seed) {
    RandomRun run = withVerdicts(kind.run(seed, null), seed);
    try {
      run.play();
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(trace(seed, kind), e);
    }
    for (Tally tally : Tally.values()) {
      sums.merge(tally, run.world().count(tally), Long::sum);
    }
  }

  private void assertEnoughHasHappened(long seeds) {
    assertAtLeast(
        sums,
        Map.of(
            Tally.ELECTIONS, seeds * 5 / 4,
            Tally.FAILOVERS, seeds / 4,
            Tally.RECOVERIES, seeds / 25,
            Tally.MEMBER_CHANGES, seeds / 10,
            Tally.ORDERS_DONE, seeds / 20,
            Tally.BLANK_RESTARTS, seeds / 10,
            Tally.OLD_REGISTER_RESTARTS, seeds / 10,
            Tally.LEASES, seeds,
            Tally.ACKNOWLEDGED_WRITES, seeds * 10));
    assertThat(sums.get(Tally.JOBS)).isGreaterThanOrEqualTo(seeds / 10);
    assertThat(sums.get(Tally.PAUSES)).isGreaterThanOrEqualTo(seeds / 10);
    assertThat(sums.get(Tally.UNREACHABLE_MASTERS)).isGreaterThanOrEqualTo(seeds / 200);
    assertThat(sums.get(Tally.HUNG_MASTERS)).isGreaterThanOrEqualTo(seeds / 25);
    assertThat(sums.get(Tally.SHUTDOWN_SWITCHOVERS)).isGreaterThanOrEqualTo(seeds / 200);
    assertCapped(sums, CAPS, seeds);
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

  /** In this run, a rival closes the leader's connection to the moved master before it is read. */
  @Test
  void theNodeAtAMovedMastersAddressIsNotPromotedWhileTheLeaderReconnects() {
    RandomRun run = Kind.SLOW.run(21_280, null);
    run.play();
    assertThat(run.world().count(Tally.SWAPS)).isPositive();
  }

  /** In these runs, a rival interrupts the first commit after saved votes of moved nodes. */
  @ParameterizedTest
  @ValueSource(longs = {101_356, 102_234})
  void aMovedNodeVotesAgainAfterAnInterruptedElection(long seed) {
    RandomRun run = Kind.RESTARTS.run(seed, null);
    run.play();
    assertThat(run.world().count(Tally.DEMANDED_RECOVERIES)).isPositive();
  }

  /**
   * In this run, a reinstated master crashes before its best replica has its new replication ID.
   */
  @Test
  void aReplicaWithTheReplicationIdFromBeforeAnAbortedSwitchoverIsASurvivor() {
    RandomRun run = Kind.SLOW.run(2_000_009, null);

    run.play();

    assertThat(run.world().count(Tally.LOSSES_AFTER_RESTARTS)).isZero();
  }

  /** In these runs, all nodes restart, and the master returns at another address with less data. */
  @ParameterizedTest
  @ValueSource(longs = {3_000_203, 3_000_406})
  void aNewerSnapshotOutranksThatOfAMovedMaster(long seed) {
    RandomRun run = withVerdicts(Kind.FIXED_ROLES.run(seed, null), seed);
    run.play();
    assertThat(run.world().count(Tally.MOVES)).isPositive();
  }

  /** In this run, the master returns at a removed replica's address, and no replica is proven. */
  @Test
  void aMasterAtARemovedMembersAddressEndsTheWait() {
    RandomRun run = withVerdicts(Kind.NAMES.run(5_000_283, null), 5_000_283);
    run.play();
    assertThat(run.world().count(Tally.OPERATOR_FOR_DATA)).isZero();
  }

  @Test
  @Tag("random")
  void aSeedAlwaysGivesTheSameRun() {
    Seeds.simulation(1, 1)
        .run(
            seed -> {
              for (Kind kind : Kind.values()) {
                assertThat(trace(seed, kind)).isEqualTo(trace(seed, kind));
              }
            });
  }

  private static String trace(long seed, Kind kind) {
    StringBuilder trace = new StringBuilder();
    try {
      withVerdicts(kind.run(seed, trace), seed).play();
    } catch (AssertionError | RuntimeException e) {
      trace.append(e.getMessage());
    }
    return trace.toString();
  }
}
