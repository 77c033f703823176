package io.github.jedisfailover.internal.client.pool.multiplex;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls wait for each other only if enough of them wait for a processor anyway. */
class SaturationTest {
  private static final long MICRO = 1_000;
  private static final long MILLI = 1_000_000;

  private final Saturation saturation = new Saturation(0);
  private long now;

  /** Reports 50 ms of calls, each of which takes the round trip and the further wait. */
  private void load(int perSecond, long roundTripMicros, long waitMicros) {
    saturation.replied(roundTripMicros * MICRO);
    for (long end = now + 50 * MILLI; now < end; ) {
      now += 1_000 * MILLI / perSecond;
      saturation.resumed(now - (roundTripMicros + waitMicros) * MICRO, now);
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # Load                                | Calls/s | Round trip | Wait | Saturated
          one thread on loopback                |   25000 |         20 |   20 | false
          two threads on loopback               |   40000 |         20 |   30 | false
          eight threads on loopback             |   45000 |         20 |  100 | true
          eight threads beside busy processors  |   20000 |         20 |  300 | true
          an ordinary load nearby               |    2000 |        200 |  300 | false
          an ordinary load                      |    2000 |       1000 |  300 | false
          an ordinary load on busy processors   |    2000 |       1000 | 2000 | false
          a high load with free processors      |   20000 |       1000 |  100 | false
          32 threads without a pause            |   14000 |       1000 |  900 | true
          200 threads under a low CPU limit     |    2000 |       1000 | 50000 | true
          an ordinary load at a distance        |    2000 |       4000 | 2000 | false
          200 threads that the network limits   |   16000 |      12000 |  500 | false
          2000 threads at a distance            |   60000 |      12000 | 9000 | true
          a few slow scripts                    |     100 |       1000 | 9000 | false
          """)
  void theNumberOfWaitingCallsAndTheRoundTripDecide(
      String name, int perSecond, long roundTripMicros, long waitMicros, boolean saturated) {
    load(perSecond, roundTripMicros, waitMicros);

    assertThat(saturation.isPresent()).as(name).isEqualTo(saturated);
  }

  @Test
  void saturationEndsWithItsLoad() {
    load(30_000, 1_000, 5_000);
    assertThat(saturation.isPresent()).isTrue();

    load(1_000, 1_000, 300);
    assertThat(saturation.isPresent()).isFalse();
  }

  @Test
  void theFirstCallAfterAPauseEndsIt() {
    load(30_000, 1_000, 5_000);

    now += 5_000 * MILLI;
    saturation.resumed(now - MILLI, now);

    assertThat(saturation.isPresent()).isFalse();
  }

  @Test
  void onlyAnUnsaturatedConnectionToleratesJitter() {
    load(1_000, 4_000, 300);
    saturation.replied(9 * MILLI);
    assertThat(saturation.overdueNanos()).isEqualTo(5 * MILLI);

    load(30_000, 4_000, 5_000);
    assertThat(saturation.overdueNanos()).isEqualTo(4 * MILLI);
  }
}
