package io.github.jedisfailover.internal.client.lag;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class QueryBudgetTest {
  private static final long MICROS = 1_000;
  private static final long MILLIS = 1_000_000;
  private static final long SECOND = 1_000_000_000;

  /** The clock overflows during each test. */
  private long now = Long.MAX_VALUE - MILLIS;

  private QueryBudget budget = QueryBudget.unused(now);

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # microseconds since the last query, debt in ms, required, due
          249,   0,    false, false
          250,   0,    false, true
          250,   5120, false, true
          250,   5121, false, false
          39999, 5121, false, false
          40000, 5121, false, true
          249,   5121, true,  false
          250,   5121, true,  true
          """)
  void theDebtSelectsTheInterval(long sinceMicros, long debtMillis, boolean required, boolean due) {
    budget = new QueryBudget(now - sinceMicros * MICROS, now + debtMillis * MILLIS);

    assertThat(query(required)).isEqualTo(due);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # moved reads and wasted attempts per query, required, fewest and most queries a second
          0,  0, false, 25,   26
          1,  0, false, 45,   55
          2,  0, false, 4000, 4000
          8,  1, false, 25,   26
          10, 1, false, 4000, 4000
          0,  0, true,  4000, 4000
          """)
  void theBenefitSetsTheRate(int moved, int wasted, boolean required, int fewest, int most) {
    for (int i = 0; i < 3; i++) {
      queriesInOneSecond(moved, wasted, required);
    }

    assertThat(queriesInOneSecond(moved, wasted, required)).isBetween(fewest, most);
  }

  @Test
  void theFirstQueryIsDue() {
    assertThat(query(false)).isTrue();
  }

  @Test
  void aFewMovedReadsEndTheBackoff() {
    for (int i = 0; i < 10_000; i++) {
      budget = budget.afterWastedAttempt(now);
    }
    query(false);
    now += 250 * MICROS;
    assertThat(query(false)).isFalse();

    move(64);

    assertThat(query(false)).isTrue();
  }

  @Test
  void movedReadsSaveNoCredit() {
    move(1_000_000);

    assertThat(queriesInOneSecond(0, 0, false)).isBetween(128, 128 + 26);
  }

  private int queriesInOneSecond(int moved, int wasted, boolean required) {
    int queries = 0;
    for (long end = now + SECOND; now != end; now += 250 * MICROS) {
      if (query(required)) {
        queries++;
        for (int i = 0; i < wasted; i++) {
          budget = budget.afterWastedAttempt(now);
        }
        move(moved);
      }
    }
    return queries;
  }

  private void move(int reads) {
    for (int i = 0; i < reads; i++) {
      budget = budget.afterMovedRead(now);
    }
  }

  private boolean query(boolean required) {
    QueryBudget before = budget;
    budget = before.afterQuery(now, required);
    return !budget.equals(before);
  }
}
