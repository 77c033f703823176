package io.github.jedisfailover.internal.client.pool.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SustainedQueueingTest {
  private static final int POOL_SIZE = 8;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "constant load, 11000, 0, 1, 8, true",
    "load with short pauses, 900, 100, 20, 8, true",
    "one subscription beside the load, 11000, 0, 1, 7, true",
    "one long burst, 9000, 0, 1, 8, false",
    "a burst every second, 500, 500, 600, 8, false",
    "load before and after an outage, 6000, 30000, 2, 8, false",
    "half of the pool is held, 60000, 0, 1, 4, false"
  })
  void onlyLastingLoadCounts(
      String name,
      int queuedMillis,
      int calmMillis,
      int times,
      int connections,
      boolean sustained) {
    SustainedQueueing queueing = new SustainedQueueing();
    long millis = -5_000; // The origin of the monotonic clock is arbitrary.
    for (int burst = 0; burst < times; burst++) {
      for (int call = 0; call < queuedMillis; call++) {
        queueing.servedByPool(call % connections, POOL_SIZE, millis++ * 1_000_000);
      }
      millis += calmMillis;
    }
    assertThat(queueing.isSustained()).as(name).isEqualTo(sustained);
  }
}
