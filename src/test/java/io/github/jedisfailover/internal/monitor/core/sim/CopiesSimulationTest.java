package io.github.jedisfailover.internal.monitor.core.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.github.jedisfailover.internal.monitor.core.sim.CopiesRun.Exemption;
import io.github.jedisfailover.testsupport.Seeds;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A published master has every write that replicas have acknowledged, also if a leader is paused
 * between its election and the promotion. A failure prints its events, and {@code
 * -Dsimulation.first=SEED -Dsimulation.seeds=1} replays it.
 */
class CopiesSimulationTest {
  private static final long FIRST = Seeds.FIRST;
  private static final long SEEDS = Seeds.count(50, 500);

  /** How many of 1,000 runs may need each exemption. */
  private static final Map<Exemption, Integer> CAPS =
      Map.of(
          Exemption.OPERATOR,
          240,
          Exemption.OPERATOR_AFTER_ONE_CRASH,
          6,
          Exemption.WRITES_ON_NO_NODE,
          30);

  private final AtomicLong confirmations = new AtomicLong();
  private final AtomicLong promotions = new AtomicLong();
  private final Map<Exemption, Long> exemptions = new ConcurrentSkipListMap<>();

  @Test
  void losesNoAcknowledgedWrite() {
    LongStream.range(FIRST, FIRST + SEEDS).parallel().forEach(seed -> run(seed, false));
    System.out.printf(
        "simulation of copies: %d seeds from %d, %d confirmations, %d promotions, %s%n",
        SEEDS, FIRST, confirmations.get(), promotions.get(), exemptions);
    assertThat(promotions.get()).as("promotions").isGreaterThanOrEqualTo(SEEDS / 2);
    Caps.check(exemptions, CAPS, SEEDS);
  }

  /**
   * A counted or promoted replica restarts with older data while its reply is in flight. Seed
   * 25,662 promotes a node twice, and seed 87,410 renews the epoch while the master crashes.
   */
  @ParameterizedTest
  @ValueSource(longs = {25_662, 33_468, 46_580, 87_410, 92_656})
  void losesNoWriteInSeedsThatLongRunsHaveFound(long seed) {
    run(seed, false);
  }

  @Test
  void losesNoWriteThatARestartedMasterLacks() {
    for (long seed = FIRST; seed < FIRST + 50; seed++) {
      CopiesRun run = CopiesRun.of(seed, true);
      assertThatCode(run::masterReturnsWithoutItsLastWrites)
          .as("seed %d", seed)
          .doesNotThrowAnyException();
      assertThat(run.confirmations()).isPositive();
      assertThat(run.leftToPeople()).as("seed %d", seed).isFalse();
    }
  }

  /** Uses the seeds with {@code copies} 1, because too few replicas may remain for 2. */
  @ParameterizedTest(name = "the voters have had their time: {0}")
  @ValueSource(booleans = {false, true})
  void losesNoWriteThatARemovedReplicaHasAcknowledged(boolean calm) {
    for (long seed = FIRST | 1; seed < FIRST + Math.max(2, SEEDS / 10); seed += 2) {
      CopiesRun run = CopiesRun.of(seed, calm);
      assertThatCode(run::replicaIsRemoved).as("seed %d", seed).doesNotThrowAnyException();
      assertThat(run.confirmations()).isPositive();
      assertThat(calm && run.leftToPeople()).as("seed %d is left to people", seed).isFalse();
    }
  }

  /** The group recovers between the faults. */
  @Test
  void survivesEachSingleFaultWithoutAnOperator() {
    LongStream.range(FIRST, FIRST + Math.max(1, SEEDS / 5))
        .parallel()
        .forEach(seed -> run(seed, true));
    assertThat(exemptions).isEmpty();
  }

  private void run(long seed, boolean calm) {
    CopiesRun run = CopiesRun.of(seed, calm);
    if (run.failure() != null) {
      throw new AssertionError(CopiesRun.story(seed, calm));
    }
    confirmations.addAndGet(run.confirmations());
    promotions.addAndGet(run.promotions());
    Stream.of(Exemption.values())
        .filter(run::needed)
        .forEach(e -> exemptions.merge(e, 1L, Long::sum));
  }
}
