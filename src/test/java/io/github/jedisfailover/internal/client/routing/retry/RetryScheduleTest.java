package io.github.jedisfailover.internal.client.routing.retry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryScheduleTest {
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
      # attempts left, backoff, the sleep's end, time slept, attempts skipped, next attempt
      1,    10,   10,   10,   0,  10
      3,    10,   30,   30,   2,  30
      3,    10,   30,   9999, 2,  30
      1000, 10,   1000, 9,    0,  10
      1000, 10,   1000, 25,   2,  30
      1000, 10,   1000, 1000, 99, 1000
      1000, 300,  1200, 1200, 3,  1200
      1000, 5000, 5000, 5000, 0,  5000
      """)
  void aCallMakesItsLastAttemptAndTheOneBeyondTheHorizon(
      int attemptsLeft, long backoff, long end, long slept, int skipped, long next) {
    RetrySchedule schedule = RetrySchedule.of(attemptsLeft, 1000, index -> backoff);

    assertThat(schedule.end()).isEqualTo(end);
    assertThat(schedule.skippedBy(slept)).isEqualTo(skipped);
    assertThat(schedule.nextAfter(skipped)).isEqualTo(next);
  }
}
