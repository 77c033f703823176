package io.github.jedisfailover.internal.client.routing.retry;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.client.routing.retry.Silence.End;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SilenceTest {
  private static final long MILLI = 1_000_000;

  /** An empty first column is an unknown {@code downAfter}. */
  @ParameterizedTest
  @CsvSource({
    "30000, CLOSED_BY_SERVER, 5999, 60000, false",
    "30000, CLOSED_BY_SERVER, 6000, 6000, true",
    "30000, CLOSED_BY_CLIENT, 5999, 60000, false",
    "30000, CLOSED_BY_CLIENT, 6000, 6000, true",
    "30000, TIMED_OUT, 2000, 5999, false",
    "30000, TIMED_OUT, 2000, 6000, true",
    "6000, CLOSED_BY_CLIENT, 5999, 5999, false",
    "1000, CLOSED_BY_CLIENT, 499, 60000, false",
    "1000, CLOSED_BY_CLIENT, 500, 500, true",
    "1000, CLOSED_BY_SERVER, 5999, 60000, false",
    "1000, CLOSED_BY_SERVER, 6000, 6000, true",
    "1000, TIMED_OUT, 100, 500, true",
    ", CLOSED_BY_CLIENT, 0, 0, true",
    ", TIMED_OUT, 0, 0, true",
    ", CLOSED_BY_SERVER, 5999, 60000, false",
    ", CLOSED_BY_SERVER, 6000, 6000, true"
  })
  void theLimitFollowsTheGroupsDownAfter(
      Long downAfter, End end, long ended, long now, boolean expected) {
    long sent = Long.MAX_VALUE - 100 * MILLI; // The clock may overflow.
    OptionalLong known = downAfter == null ? OptionalLong.empty() : OptionalLong.of(downAfter);

    Silence silence = new Silence(sent, sent, sent + ended * MILLI, end);

    assertThat(silence.isLong(sent + now * MILLI, known)).isEqualTo(expected);
  }

  /** The attempt begins at 0 and ends at 3 s. */
  @ParameterizedTest
  @CsvSource({
    "-2999, CLOSED_BY_CLIENT, false",
    "-3000, CLOSED_BY_CLIENT, true",
    "-3000, TIMED_OUT, true",
    "-60000, CLOSED_BY_SERVER, false",
    "2000, CLOSED_BY_CLIENT, false"
  })
  void anEarlierStallCountsUnlessTheServerClosesTheConnection(
      long heard, End end, boolean expected) {
    Silence silence = new Silence(heard * MILLI, 0, 3_000 * MILLI, end);

    assertThat(silence.isLong(3_000 * MILLI, OptionalLong.of(30_000))).isEqualTo(expected);
  }

  @Test
  void repliesToOtherCallsDoNotClearAScript() {
    Silence silence = new Silence(5_000 * MILLI, 0, 6_000 * MILLI, End.CLOSED_BY_CLIENT);

    assertThat(silence.isLong(6_000 * MILLI, OptionalLong.of(30_000))).isTrue();
  }
}
