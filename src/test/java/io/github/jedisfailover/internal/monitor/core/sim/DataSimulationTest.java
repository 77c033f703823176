package io.github.jedisfailover.internal.monitor.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.testsupport.Seeds;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plays each history under the decision tables and under Sentinel's policy, with workloads that
 * delete, expire and evict keys. It fails if a decision drops an acknowledged write that Sentinel's
 * choice has, or needs an operator where Sentinel does not, except in the cases of {@link Verdict}.
 * A failure prints its history; {@code -Dsimulation.first=SEED -Dsimulation.seeds=1} replays it.
 */
class DataSimulationTest {
  private static final String OPERATOR = "operator needed";

  /** The totals of fewer histories are not significant. */
  private static final long ENOUGH = 500;

  private static final long ENOUGH_FOR_CAPS = 50;

  /** How many of 1,000 histories may need each exemption. {@link Verdict} gives the reasons. */
  private static final Map<Verdict, Integer> CAPS =
      Map.ofEntries(
          Map.entry(Verdict.CHANCE, 320),
          Map.entry(Verdict.SERVED_SOONER, 70),
          Map.entry(Verdict.GUARD, 15),
          Map.entry(Verdict.EARLY_FAILOVER, 180),
          Map.entry(Verdict.EMPTY_SNAPSHOT, 7),
          Map.entry(Verdict.MASTER_IS_REPLICA, 2),
          Map.entry(Verdict.UNPROVEN_SNAPSHOT, 12),
          Map.entry(Verdict.LATE_MONITORS, 4),
          Map.entry(Verdict.EMPTY_REPLICA, 3),
          Map.entry(Verdict.OUTDATED_DNS, 15),
          Map.entry(Verdict.MISSED_MOVE, 1),
          Map.entry(Verdict.MOVED_MASTER_GONE, 1),
          Map.entry(Verdict.MASTER_FOUND_LATE, 10),
          Map.entry(Verdict.STRANGER_BY_DNS, 55),
          Map.entry(Verdict.STRANGER_WITHOUT_NAME, 6),
          Map.entry(Verdict.STRANGER_AT_MASTER, 12),
          Map.entry(Verdict.COPIED_STRANGER, 2),
          Map.entry(Verdict.NO_CANDIDATE, 10),
          Map.entry(Verdict.NO_STATE, 6),
          Map.entry(Verdict.LEFT_ALONE, 25),
          Map.entry(Verdict.OPERATOR_PROMOTION, 15),
          Map.entry(Verdict.BYPASSING_CLIENTS, 5));

  /** How many of 1,000 histories may need an operator, even if Sentinel needs one too. */
  private static final Map<String, Integer> OPERATOR_CAP = Map.of(OPERATOR, 45);

  private final Map<Verdict, Long> histories = new EnumMap<>(Verdict.class);

  /** A history can need several exemptions, and can need one without ending worse. */
  private final Map<Verdict, Long> exemptions = new EnumMap<>(Verdict.class);

  private final Map<String, Long> totals = new TreeMap<>();

  @Test
  @Tag("random")
  void isNeverWorseThanSentinelExceptWhereDocumented() {
    compareAll(false);
  }

  /** Sentinel's nodes keep their addresses, so a move must cost no more than a restart. */
  @Test
  @Tag("random")
  void followsHostNamesToOtherAddresses() {
    compareAll(true)
        .checkFrom(
            ENOUGH_FOR_CAPS,
            n -> {
              assertThat(totals.get("moves")).isGreaterThanOrEqualTo(n / 2);
              assertThat(exemptions.getOrDefault(Verdict.MISSED_MOVE, 0L))
                  .isLessThanOrEqualTo(1 + n / 1_000);
            });
  }

  /** Monitors without state start while the master's name does not resolve. */
  @ParameterizedTest
  @ValueSource(longs = {5336, 7496, 10744, 15684})
  @Tag("slow")
  void replacesAnUnresolvedNameWithItsAddress(long seed) {
    compare(seed, true);
  }

  /** These runs reach rare limits, which the checks must recognize. */
  @ParameterizedTest
  @CsvSource({
    "1145361, false, EMPTY_SNAPSHOT",
    "1145482, true, OPERATOR_PROMOTION",
    "1150339, true, MOVED_MASTER_GONE"
  })
  @Tag("slow")
  void recognizesARareLimit(long seed, boolean names, Verdict limit) {
    compare(seed, names);

    assertThat(exemptions).containsKey(limit);
  }

  private Seeds.Range compareAll(boolean names) {
    Seeds.Range seeds = Seeds.simulation(150, ENOUGH).runInParallel(seed -> compare(seed, names));

    System.out.printf("simulation of data: %s, %s%n", seeds, totals);
    histories.forEach(
        (verdict, count) ->
            System.out.printf(
                "%7d histories, %5d exempted: %s%n",
                count, exemptions.getOrDefault(verdict, 0L), verdict.text));
    seeds.checkFrom(
        ENOUGH_FOR_CAPS,
        n -> {
          Caps.check(exemptions, CAPS, n);
          Caps.check(Map.of(OPERATOR, totals.get(OPERATOR)), OPERATOR_CAP, n);
        });
    seeds.checkFrom(
        ENOUGH,
        n -> {
          assertThat(totals.get("decisions")).isGreaterThan(n / 2);
          assertThat(totals.get("writes lost")).isLessThan(totals.get("writes lost by Sentinel"));
          // With names, more nodes have an AOF and fewer refuse connections, so fewer decisions
          // differ.
          assertThat(histories.get(Verdict.BETTER)).isGreaterThan(n / (names ? 15 : 10));
        });
    return seeds;
  }

  private void compare(long seed, boolean names) {
    try {
      DataRun sentinel = new DataRun(seed, Departures.NONE, names, null).play();
      DataRun ours = new DataRun(seed, Departures.ALL, names, null).play();
      count(ours.comparedWith(sentinel), ours, sentinel);
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(e + "\n" + story(seed, names), e);
    }
  }

  private synchronized void count(Verdict verdict, DataRun ours, DataRun sentinel) {
    histories.merge(verdict, 1L, Long::sum);
    Set<Verdict> needed = ours.exemptions();
    if (verdict.isWorse()) {
      needed.add(verdict);
    }
    for (Verdict exemption : needed) {
      exemptions.merge(exemption, 1L, Long::sum);
      histories.putIfAbsent(exemption, 0L);
    }
    totals.merge("strangers", (long) ours.w.names.strangers(), Long::sum);
    totals.merge("moves", (long) ours.w.names.moves, Long::sum);
    totals.merge("decisions", (long) ours.w.audit.decisions, Long::sum);
    totals.merge("writes lost", (long) ours.lost().cardinality(), Long::sum);
    totals.merge("writes lost by Sentinel", (long) sentinel.lost().cardinality(), Long::sum);
    totals.merge(OPERATOR, ours.needsOperator() ? 1L : 0, Long::sum);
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
