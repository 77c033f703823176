package io.github.jedisfailover.internal.base.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** All times are milliseconds of a clock that overflows after 1,100 of them. */
class TimedWaitTest {
  private static final long MILLI = 1_000_000;
  private static final long ORIGIN = Long.MAX_VALUE - 1_100 * MILLI;

  private final TimedWait wait = new TimedWait();

  @Test
  void endsOnTimeWithoutAPause() {
    assertThat(left(0, 1_000)).isEqualTo(1_000);
    assertThat(left(1_000, 1_000)).isZero();
    assertThat(left(1_009, 1_000)).isZero();
  }

  @Test
  void isExtendedByAsMuchAsTheCheckWasLate() {
    assertThat(left(1_060, 1_000)).isEqualTo(60);
    assertThat(left(1_119, 1_000)).isEqualTo(1);
    assertThat(left(1_120, 1_000)).isZero();
  }

  @Test
  void limitsTheLengthAndTheNumberOfExtensions() {
    assertThat(left(2_000, 1_000)).isEqualTo(200);
    assertThat(left(3_000, 1_000)).isEqualTo(200);
    assertThat(left(4_000, 1_000)).isEqualTo(200);
    assertThat(left(5_000, 1_000)).isZero();
  }

  @Test
  void followsALimitThatMovesBeyondTheExtension() {
    assertThat(left(2_000, 1_000)).isEqualTo(200);
    assertThat(left(2_100, 3_000)).isEqualTo(900);
  }

  @Test
  void allowsForAnEarlierPauseOnlyIfTheLimitIsNear() {
    assertThat(left(500, 1_000, 400)).isEqualTo(500);
    assertThat(left(999, 1_000, 400)).isEqualTo(200);
  }

  private long left(long now, long due) {
    return wait.leftNanos(ORIGIN + now * MILLI, ORIGIN + due * MILLI) / MILLI;
  }

  private long left(long now, long due, long late) {
    return wait.leftNanos(ORIGIN + now * MILLI, ORIGIN + due * MILLI, late * MILLI) / MILLI;
  }
}
