package io.github.jedisfailover.internal.monitor.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.sim.CopiesRun.Exemption;
import io.github.jedisfailover.testsupport.Seeds;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A published master has every write that a client has acknowledged, also if a leader is paused
 * between its election and the promotion. Only the default accepts a {@link Loss}. A failure prints
 * its events, and {@code -Dsimulation.first=SEED -Dsimulation.seeds=1} replays it.
 */
class CopiesSimulationTest {

  /** How many of 1,000 runs may need each exemption. */
  private static final Map<Exemption, Integer> CAPS =
      Map.of(
          Exemption.LOSS_AFTER_RESTARTS,
          50,
          Exemption.LOSS_BY_FIXED_ROLES,
          15,
          Exemption.OPERATOR,
          70,
          Exemption.OPERATOR_AFTER_ONE_CRASH,
          6,
          Exemption.WRITES_ON_NO_NODE,
          30);

  private final AtomicLong confirmations = new AtomicLong();
  private final AtomicLong promotions = new AtomicLong();
  private final Map<Exemption, Long> exemptions = new ConcurrentSkipListMap<>();

  @Test
  @Tag("random")
  void losesNoAcknowledgedWrite() {
    Seeds.Range seeds = Seeds.simulation(200, 500).runInParallel(seed -> run(seed, false));
    System.out.printf(
        "simulation of copies: %s, %d confirmations, %d promotions, %s%n",
        seeds, confirmations.get(), promotions.get(), exemptions);
    seeds.checkFrom(
        50,
        n -> {
          assertThat(promotions.get()).as("promotions").isGreaterThanOrEqualTo(n / 2);
          Caps.check(exemptions, CAPS, n);
        });
  }

  /**
   * A counted or promoted replica restarts with older data while its reply is in flight. Seed
   * 25,662 promotes a node twice, and seed 87,410 renews the epoch while the master crashes.
   */
  @ParameterizedTest
  @ValueSource(longs = {25_662, 33_468, 46_580, 87_410, 92_656})
  void losesNoWriteInSeedsThatLongRunsHaveFound(long seed) {
    assertThat(CopiesRun.strict(seed).failure()).isNull();
    run(seed, false);
  }

  /** In this run, a delayed command detaches the only surviving replica after its promotion. */
  @Test
  void aSurvivorIsChosenAgainAfterItsPromotionWasUndone() {
    assertThat(run(208, false)).isEmpty();
  }

  /**
   * In this run, the application has deleted all keys, and a new master crashes before the survivor
   * has joined it. The master returns with the keys of an old snapshot.
   */
  @Test
  void aSurvivorWithoutKeysOutranksAnOlderSnapshot() {
    assertThat(run(66_868_034, false)).isEmpty();
  }

  /** In these runs, only former masters still run, and the master has an older snapshot. */
  @ParameterizedTest
  @ValueSource(longs = {515, 685})
  void aFormerMasterOutranksAnOlderSnapshot(long seed) {
    assertThat(run(seed, false)).doesNotContain(Exemption.OPERATOR);
  }

  @Test
  @Tag("random")
  void losesNoWriteThatARestartedMasterLacks() {
    Seeds.simulation(50, 50)
        .run(
            seed -> {
              CopiesRun run = CopiesRun.of(seed, true);
              run.masterReturnsWithoutItsLastWrites();
              assertThat(run.confirmations()).isPositive();
              assertThat(run.leftToPeople()).isFalse();
            });
  }

  /**
   * Uses the odd worlds, which have {@code copies} 1, because too few replicas may remain for 2.
   */
  @ParameterizedTest(name = "the voters have had their time: {0}")
  @ValueSource(booleans = {false, true})
  @Tag("random")
  void losesNoWriteThatARemovedReplicaHasAcknowledged(boolean calm) {
    Seeds.simulation(10, 25)
        .run(
            seed -> {
              CopiesRun run = CopiesRun.of(2 * seed - 1, calm);
              run.replicaIsRemoved();
              assertThat(run.confirmations()).isPositive();
              assertThat(calm && run.leftToPeople()).as("needs an operator").isFalse();
            });
  }

  /** The group recovers between the faults. */
  @Test
  @Tag("random")
  void survivesEachSingleFaultWithoutAnOperator() {
    Seeds.simulation(20, 100).runInParallel(seed -> assertThat(run(seed, true)).isEmpty());
  }

  /** Returns the exemptions that the run needed. */
  private List<Exemption> run(long seed, boolean calm) {
    CopiesRun run = CopiesRun.of(seed, calm);
    if (run.failure() != null) {
      throw new AssertionError(CopiesRun.story(seed, calm));
    }
    confirmations.addAndGet(run.confirmations());
    promotions.addAndGet(run.promotions());
    List<Exemption> needed = Stream.of(Exemption.values()).filter(run::needed).toList();
    needed.forEach(e -> exemptions.merge(e, 1L, Long::sum));
    return needed;
  }
}
