package io.github.jedisfailover.internal.client.pool.dial;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DialRuleTest {
  private static final long MILLI = 1_000_000;

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
      # in flight, milliseconds since the attempt and since the refusal, round trip, action
      false, 9,    9,     0,    SHARE_REFUSAL
      false, 10,   10,    0,    DIAL
      false, 30,   0,     30,   DIAL
      true,  9,    19,    0,    SHARE_REFUSAL
      true,  10,   20,    0,    AWAIT_RESULT
      true,  0,    60000, 0,    AWAIT_RESULT
      true,  50,   60,    0,    DIAL_ALONE
      true,  129,  129,   80,   AWAIT_RESULT
      true,  250,  250,   3000, DIAL_ALONE
      """)
  void oneCallerConnectsAndTheOthersShareOnlyAFreshRefusal(
      boolean inFlight, long sinceDial, long sinceRefusal, long roundTrip, DialRule.Action action) {
    assertThat(
            DialRule.decide(inFlight, sinceDial * MILLI, sinceRefusal * MILLI, roundTrip * MILLI))
        .isEqualTo(action);
  }
}
