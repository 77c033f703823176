package io.github.jedisfailover.internal.monitor.core.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A published master has each write that replicas have confirmed, whatever breaks, also while a
 * leader stands still between its election and the promotion. A failure tells its story; {@code
 * -Dsimulation.first=SEED -Dsimulation.seeds=1} replays it.
 */
class CopiesSimulationTest {
  private static final long FIRST = Long.getLong("simulation.first", 1);
  private static final long SEEDS = Long.getLong("simulation.seeds", 2_000);
  private final AtomicLong confirmations = new AtomicLong();
  private final AtomicLong promotions = new AtomicLong();
  private final AtomicLong told = new AtomicLong();

  @Test
  void losesNoConfirmedWrite() {
    LongStream.range(FIRST, FIRST + SEEDS).parallel().forEach(seed -> run(seed, false));
    System.out.printf(
        "simulation of copies: %d seeds from %d, %d confirmations, %d promotions, %d left to people%n",
        SEEDS, FIRST, confirmations.get(), promotions.get(), told.get());
    assertThat(promotions.get()).as("promotions").isGreaterThanOrEqualTo(SEEDS / 2);
    assertThat(told.get()).as("left to people").isLessThanOrEqualTo(Math.max(1, SEEDS / 2));
  }

  /**
   * A witness, or the promoted one, is started anew, with less, while its answer is on the way; in
   * 25,662 one is promoted twice, in 87,410 the epoch is renewed while the master dies.
   */
  @ParameterizedTest
  @ValueSource(longs = {25_662, 33_468, 46_580, 87_410, 92_656})
  void losesNoneInSeedsThatLongRunsHaveFound(long seed) {
    run(seed, false);
  }

  @Test
  void losesNoneThatARestartedMasterHasForgotten() {
    for (long seed = FIRST; seed < FIRST + 50; seed++) {
      CopiesRun run = CopiesRun.of(seed, true);
      assertThatCode(run::masterReturnsWithoutItsLastWrites)
          .as("seed %d", seed)
          .doesNotThrowAnyException();
      assertThat(run.confirmations()).isPositive();
      assertThat(run.leftToPeople()).as("seed %d", seed).isFalse();
    }
  }

  /** Seeds with one copy: with two, the replicas that are left may be too few. */
  @ParameterizedTest(name = "the voters have had their time: {0}")
  @ValueSource(booleans = {false, true})
  void losesNoneThatARemovedReplicaHasConfirmed(boolean calm) {
    for (long seed = FIRST | 1; seed < FIRST + Math.max(2, SEEDS / 10); seed += 2) {
      CopiesRun run = CopiesRun.of(seed, calm);
      assertThatCode(run::replicaIsRemoved).as("seed %d", seed).doesNotThrowAnyException();
      assertThat(run.confirmations()).isPositive();
      assertThat(calm && run.leftToPeople()).as("seed %d is left to people", seed).isFalse();
    }
  }

  /** If they do not come at once. */
  @Test
  void survivesEachSingleFaultWithoutPeople() {
    LongStream.range(FIRST, FIRST + Math.max(1, SEEDS / 5))
        .parallel()
        .forEach(seed -> run(seed, true));
    assertThat(told.get()).as("left to people").isZero();
  }

  private void run(long seed, boolean calm) {
    CopiesRun run = CopiesRun.of(seed, calm);
    if (run.failure() != null) {
      throw new AssertionError(CopiesRun.story(seed, calm));
    }
    confirmations.addAndGet(run.confirmations());
    promotions.addAndGet(run.promotions());
    told.addAndGet(run.leftToPeople() ? 1 : 0);
  }
}
