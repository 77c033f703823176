package io.github.jedisfailover.internal.client.routing.retry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusalPeriodTest {
  /** The clock's value overflows during each case. */
  private static final long ORIGIN = Long.MAX_VALUE - 5;

  @ParameterizedTest(name = "refusals at {0} ms, examined at {1} ms")
  @CsvSource({
    "0, 0, false",
    "0, 30000, false",
    "0 9999, 9999, false",
    "0 10000, 10000, true",
    "0 10000 9000, 10000, true",
    "0 10000, 69999, true",
    "0 10000, 70000, false",
    "0 10000 69999 129998, 129998, true",
    "0 10000 70000, 70000, false",
    "0 10000 70000 80000, 80000, true"
  })
  void aRefusalLastsFromTenSecondsUntilAMinuteWithoutOne(
      String refusals, long now, boolean lasting) {
    RefusalPeriod period = null;
    for (String millis : refusals.split(" ")) {
      period = RefusalPeriod.including(period, nanos(Long.parseLong(millis)));
    }

    assertThat(period.isLasting(nanos(now))).isEqualTo(lasting);
  }

  private static long nanos(long millis) {
    return ORIGIN + millis * 1_000_000;
  }
}
