package io.github.jedisfailover.internal.monitor.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.testsupport.Seeds;
import java.util.EnumMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plays each history under the decision tables and under Sentinel's policy, with workloads that
 * delete, expire and evict keys. It fails if a decision drops an acknowledged write that Sentinel's
 * choice has, or needs an operator where Sentinel does not, except in the cases of {@link Verdict}.
 * A failure prints its history; {@code -Dsimulation.first=SEED -Dsimulation.seeds=1} replays it.
 */
class DataSimulationTest {
  private static final long FIRST = Seeds.FIRST;

  /** The totals of fewer histories are not significant. */
  private static final long ENOUGH = 500;

  private static final long SEEDS = Seeds.count(50, ENOUGH);

  private final Map<Verdict, Long> histories = new EnumMap<>(Verdict.class);
  private final Map<Verdict, Long> exceptions = new EnumMap<>(Verdict.class);
  private final Map<String, Long> totals = new TreeMap<>();

  private final SortedMap<Long, Throwable> failures = new ConcurrentSkipListMap<>();

  @Test
  void isNeverWorseThanSentinelExceptWhereDocumented() {
    compareAll(false);
  }

  /** Sentinel's nodes keep their addresses, so a move must cost no more than a restart. */
  @Test
  void followsHostNamesToOtherAddresses() {
    compareAll(true);
    assertThat(totals.get("moves")).isGreaterThanOrEqualTo(SEEDS / 2);
    assertThat(exceptions.getOrDefault(Verdict.MISSED_MOVE, 0L))
        .isLessThanOrEqualTo(1 + SEEDS / 1_000);
  }

  /** Monitors without state start while the master's name does not resolve. */
  @ParameterizedTest
  @ValueSource(longs = {5336, 7496, 10744, 15684})
  void replacesAnUnresolvedNameWithItsAddress(long seed) {
    compare(seed, true);
    assertThat(failures).isEmpty();
  }

  private void compareAll(boolean names) {
    LongStream.range(FIRST, FIRST + SEEDS).parallel().forEach(seed -> compare(seed, names));

    System.out.printf("simulation of data: %d seeds from %d, %s%n", SEEDS, FIRST, totals);
    histories.forEach(
        (verdict, count) ->
            System.out.printf(
                "%7d histories, %5d decisions: %s%n",
                count, exceptions.getOrDefault(verdict, 0L), verdict.text));
    if (!failures.isEmpty()) {
      long first = failures.firstKey();
      throw new AssertionError(
          "seeds " + failures.keySet() + " fail. The first:\n" + story(first, names),
          failures.get(first));
    }
    if (SEEDS >= ENOUGH) {
      assertThat(totals.get("decisions")).isGreaterThan(SEEDS / 2);
      assertThat(totals.get("writes lost")).isLessThan(totals.get("writes lost by Sentinel"));
      // With names, more nodes have an AOF and fewer refuse connections, so fewer decisions differ.
      assertThat(histories.get(Verdict.BETTER)).isGreaterThan(SEEDS / (names ? 15 : 10));
    }
  }

  private void compare(long seed, boolean names) {
    try {
      DataRun sentinel = new DataRun(seed, Departures.NONE, names, null).play();
      DataRun ours = new DataRun(seed, Departures.ALL, names, null).play();
      count(ours.comparedWith(sentinel), ours, sentinel);
    } catch (AssertionError | RuntimeException e) {
      System.out.println("seed " + seed + " fails: " + e);
      failures.put(seed, e);
    }
  }

  private synchronized void count(Verdict verdict, DataRun ours, DataRun sentinel) {
    histories.merge(verdict, 1L, Long::sum);
    for (Verdict exception : ours.w.audit.exceptions) {
      exceptions.merge(exception, 1L, Long::sum);
      histories.putIfAbsent(exception, 0L);
    }
    totals.merge("moves", (long) ours.w.names.moves, Long::sum);
    totals.merge("decisions", (long) ours.w.audit.decisions, Long::sum);
    totals.merge("writes lost", (long) ours.lost().cardinality(), Long::sum);
    totals.merge("writes lost by Sentinel", (long) sentinel.lost().cardinality(), Long::sum);
    totals.merge("operator needed", ours.needsOperator() ? 1L : 0, Long::sum);
    totals.merge("operator needed by Sentinel", sentinel.needsOperator() ? 1L : 0, Long::sum);
  }

  static String story(long seed, boolean names) {
    Story story = new Story();
    DataRun run = new DataRun(seed, Departures.ALL, names, story);
    try {
      run.play();
    } catch (AssertionError | RuntimeException e) {
      return story + "\n" + e + run.describe();
    }
    return story + run.describe();
  }
}
