package io.github.jedisfailover.internal.client.routing.retry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SilenceTest {
  private static final long MILLI = 1_000_000;

  @ParameterizedTest
  @CsvSource({
    "5999, false, 60000, false",
    "6000, false, 6000, true",
    "2000, true, 5999, false",
    "2000, true, 6000, true"
  })
  void onlyTheServerEndsTheSilence(long ended, boolean timedOut, long now, boolean expected) {
    long sent = Long.MAX_VALUE - 1_000 * MILLI; // The clock may overflow.

    Silence silence = new Silence(sent, sent + ended * MILLI, timedOut);

    assertThat(silence.isLong(sent + now * MILLI)).isEqualTo(expected);
  }
}
