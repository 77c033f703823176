package io.github.jedisfailover.internal.base.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class FailureStreakTest {
  private final FailureStreak streak = new FailureStreak();
  private final Error error = new NoClassDefFoundError();

  @Test
  void ignoresShortBurstsAndOccasionalFailures() {
    for (long millis : new long[] {0, 100, 200, 2_999, 8_000, 12_000, 17_000}) {
      streak.add(error, millis);
      assertThat(streak.persistent(millis)).isEmpty();
    }
  }

  @Test
  void reportsRepeatedFailuresUntilTheyEnd() {
    LongStream.of(0, 1_500, 3_000).forEach(millis -> streak.add(error, millis));

    assertThat(streak.persistent(7_999)).contains(error);
    assertThat(streak.persistent(8_000)).isEmpty();
  }
}
