package io.github.jedisfailover.internal.client.pool.multiplex;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limit follows what the server has just answered. */
class CostlyLimitTest {
  private static final int BASE = 32;
  private static final int CALLERS = 200;
  private static final long MILLI = 1_000_000;

  private long roundTrip = MILLI;
  private CostlyLimit limit = new CostlyLimit(BASE, roundTrip, 0);
  private long now;

  /** Runs the largest batch that is allowed, and returns its size. */
  private int batch(long nanosPerCall) {
    int size = Math.min(CALLERS, limit.at(now));
    long sentAt = now;
    now += roundTrip + size * nanosPerCall;
    for (int i = 0; i < size; i++) {
      limit.answered(sentAt, now);
    }
    return size;
  }

  private void saturateWithQuickCalls() {
    for (int i = 0; i < 6; i++) {
      batch(5_000);
    }
  }

  private void atRoundTrip(long millis) {
    roundTrip = millis * MILLI;
    limit = new CostlyLimit(BASE, roundTrip, now);
  }

  @ParameterizedTest(name = "at a round trip of {0} ms")
  @ValueSource(longs = {1, 4, 12, 30, 150})
  void quickCallsOfAllCallersSoonShareABatch(long millis) {
    atRoundTrip(millis);
    saturateWithQuickCalls();
    for (int i = 0; i < 100; i++) {
      assertThat(batch(5_000)).isEqualTo(CALLERS);
    }
  }

  @ParameterizedTest(name = "{0} microseconds")
  @ValueSource(longs = {50, 100, 300, 1_000, 15_000, 60_000})
  void noBatchAboveTheBaseTakesLong(long micros) {
    for (int i = 0; i < 1_000; i++) {
      long start = now;
      assertThat(batch(micros * 1_000) == BASE || now - start < 40 * MILLI).isTrue();
    }
  }

  @ParameterizedTest(name = "{0} microseconds")
  @ValueSource(longs = {50, 100, 300, 1_000, 15_000, 60_000})
  void noBatchAboveTheBaseTakesLongAtADistantServer(long micros) {
    atRoundTrip(12);
    for (int i = 0; i < 1_000; i++) {
      long start = now;
      assertThat(batch(micros * 1_000) == BASE || now - start < 80 * MILLI).isTrue();
    }
  }

  @Test
  void aQuickReplyCorrectsASlowHandshake() {
    limit = new CostlyLimit(BASE, 2_000 * MILLI, now);
    batch(5_000);

    batch(15 * MILLI);

    assertThat(limit.at(now)).isEqualTo(BASE);
  }

  @Test
  void aSlowBatchOrAPauseRestoresTheBase() {
    saturateWithQuickCalls();
    batch(MILLI);
    assertThat(limit.at(now)).isEqualTo(BASE);

    saturateWithQuickCalls();
    assertThat(limit.at(now)).isGreaterThan(BASE);
    assertThat(limit.at(now + 13 * MILLI)).isEqualTo(BASE);
  }
}
