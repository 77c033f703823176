package io.github.jedisfailover.internal.client.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.client.routing.SlowReplicaRule.Counts;
import io.github.jedisfailover.testsupport.Seeds;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlowReplicaRuleTest {
  private static final Seeds SEEDS = Seeds.fuzz(200);
  private static final long SECOND = SlowReplicaRule.WINDOW_NANOS;
  private static final Counts QUICK = new Counts(50, 0);
  private static final Counts DELAYED = new Counts(50, 40);

  private final SlowReplicaRule<Integer> rule = new SlowReplicaRule<>();

  /** Replicas that share the reads of one client. A slow one gets only its trials. */
  private static final class Replicas {
    private static final int TRIALS_PER_SECOND = 4;

    final SlowReplicaRule<Integer> rule = new SlowReplicaRule<>();
    final Random random;
    final int readsPerSecond;

    /** For each replica, the probability that it delays a read. */
    final double[] delays;

    Set<Integer> slow = Set.of();

    Replicas(long seed, int leastReads) {
      random = new Random(seed * 0x9E3779B97F4A7C15L);
      readsPerSecond = leastReads << random.nextInt(4);
      delays = new double[2 + random.nextInt(3)];
    }

    Set<Integer> second(double pausedShare) {
      Map<Integer, Counts> window = new HashMap<>();
      for (int i = 0; i < delays.length; i++) {
        int reads =
            slow.contains(i) ? TRIALS_PER_SECOND : readsPerSecond / (delays.length - slow.size());
        double delay = 1 - (1 - delays[i]) * (1 - pausedShare);
        long delayed = IntStream.range(0, reads).filter(n -> random.nextDouble() < delay).count();
        window.put(i, new Counts(reads, delayed));
      }
      slow = rule.observe(window, SECOND).keySet();
      return slow;
    }
  }

  @Test
  @Tag("random")
  void equalReplicasAreNotAvoidedWhateverTheClientsLoadAndPauses() {
    SEEDS.run(
        seed -> {
          Replicas replicas = new Replicas(seed, 20);
          for (int minute = 0; minute < 5; minute++) {
            double load = Math.pow(replicas.random.nextDouble(), 2);
            for (int second = 0; second < 60; second++) {
              double paused = replicas.random.nextInt(10) == 0 ? replicas.random.nextDouble() : 0;
              assertThat(replicas.second(1 - (1 - load) * (1 - paused))).isEmpty();
            }
          }
        });
  }

  @Test
  @Tag("random")
  void aSlowReplicaIsAvoidedSoonAndWithoutInterruptionUntilItRecovers() {
    SEEDS.run(
        seed -> {
          Replicas replicas = new Replicas(seed, 100);
          double noise = replicas.random.nextDouble(0.03);
          for (int episode = 0; episode < 3; episode++) {
            int busy = replicas.random.nextInt(replicas.delays.length);
            replicas.delays[busy] = replicas.random.nextDouble(0.6, 1);
            for (int second = 1, end = 20 + replicas.random.nextInt(200); second < end; second++) {
              Set<Integer> slow = replicas.second(noise);
              assertThat(slow).isSubsetOf(busy).hasSizeGreaterThanOrEqualTo(second < 4 ? 0 : 1);
            }
            replicas.delays[busy] = 0;
            for (int second = 1; second < 60; second++) {
              assertThat(replicas.second(0)).hasSizeLessThanOrEqualTo(second < 20 ? 1 : 0);
            }
          }
        });
  }

  @Test
  void delaysInOneOrTwoWindowsAvoidNoReplica() {
    for (int i = 0; i < 30; i++) {
      assertThat(observe(i % 3 == 0 ? QUICK : new Counts(5_000, 5_000), QUICK)).isEmpty();
    }
  }

  @Test
  void delaysBehindLargeRepliesCountAgainstNeitherReplica() {
    Counts explained = new Counts(50, 40, 40);
    for (int i = 0; i < 10; i++) {
      assertThat(observe(explained, i < 5 ? QUICK : DELAYED)).isEmpty();
    }
  }

  @Test
  void fewReadsNeedMoreWindows() {
    for (int i = 0; i < 5; i++) {
      assertThat(observe(new Counts(3, 3), new Counts(3, 0))).isEmpty();
    }
    assertThat(observe(new Counts(3, 3), new Counts(3, 0))).containsExactly(0);
  }

  @Test
  void severalReplicasCanBeSlowButNotAll() {
    observe(DELAYED, DELAYED, QUICK);
    observe(DELAYED, DELAYED, QUICK);
    assertThat(observe(DELAYED, DELAYED, QUICK)).containsOnly(0, 1);

    for (int i = 0; i < 9; i++) {
      assertThat(observe(QUICK, QUICK, DELAYED)).containsOnly(0, 1);
    }
    observe(QUICK, QUICK, DELAYED);
    assertThat(observe(QUICK, QUICK, DELAYED)).containsOnly(2);
  }

  @Test
  void theVerdictEndsIfTheOtherReplicaBecomesAsSlow() {
    markFirst();
    IntStream.range(0, 9).forEach(i -> observe(DELAYED, DELAYED));

    assertThat(observe(DELAYED, DELAYED)).isEmpty();
  }

  @Test
  void theVerdictEndsWithoutTrials() {
    markFirst();
    IntStream.range(0, 9).forEach(i -> observe(new Counts(0, 0), QUICK));

    assertThat(observe(new Counts(0, 0), QUICK)).isEmpty();
  }

  @Test
  void theVerdictEndsAfterAnIdlePeriod() {
    markFirst();

    assertThat(rule.observe(Map.of(0, DELAYED, 1, QUICK), 11 * SECOND)).isEmpty();
  }

  @Test
  void aReplicaThatLeavesIsForgotten() {
    markFirst();

    assertThat(rule.observe(Map.of(1, QUICK), SECOND)).isEmpty();
    assertThat(observe(DELAYED, QUICK)).isEmpty();
  }

  @ParameterizedTest(name = "silent for {0} ms, round trip {1} ms, nearest {2} ms: {3}")
  @CsvSource({
    "0, 1, 1, false",
    "6, 1, 1, false",
    "7, 1, 1, true",
    "3, 3, 1, false",
    "0, 30, 1, true",
    "60, 50, 40, false",
    "90, 40, 40, true"
  })
  void aReadIsDelayedRelativeToTheNearestReplica(
      long silent, long roundTrip, long nearest, boolean delayed) {
    long milli = 1_000_000;
    assertThat(SlowReplicaRule.isDelayed(silent * milli, roundTrip * milli, nearest * milli))
        .isEqualTo(delayed);
  }

  private void markFirst() {
    observe(DELAYED, QUICK);
    observe(DELAYED, QUICK);
    assertThat(observe(DELAYED, QUICK)).containsExactly(0);
  }

  private Set<Integer> observe(Counts... replicas) {
    Map<Integer, Counts> window = new HashMap<>();
    IntStream.range(0, replicas.length).forEach(i -> window.put(i, replicas[i]));
    return rule.observe(window, SECOND).keySet();
  }
}
