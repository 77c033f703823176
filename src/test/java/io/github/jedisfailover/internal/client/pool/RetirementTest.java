package io.github.jedisfailover.internal.client.pool;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetirementTest {
  private static final long MILLI = 1_000_000;

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
      # grace, overdue and silence in milliseconds, a write is in flight, calls are aborted
      0,   0,     0,   true,  true
      500, -1,    900, false, false
      500, 0,     0,   false, true
      500, 0,     499, true,  false
      500, 0,     500, true,  true
      500, 9999,  0,   true,  false
      500, 10000, 0,   true,  true
      """)
  void onlyAWriteThatGetsRepliesExtendsTheGracePeriod(
      long grace, long overdue, long silent, boolean writing, boolean over) {
    assertThat(Retirement.isGraceOver(grace * MILLI, overdue * MILLI, silent * MILLI, writing))
        .isEqualTo(over);
  }
}
