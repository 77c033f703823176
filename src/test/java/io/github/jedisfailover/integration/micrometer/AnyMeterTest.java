package io.github.jedisfailover.integration.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.meters.FailoverMeter;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A {@link FailoverMeter} is registered and recorded without adapter code specific to it. */
class AnyMeterTest {
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final FailoverMetrics metrics = new MicrometerFailoverMetrics(registry).ofMonitor("m");

  @Test
  void theMeterKindSelectsCounterTimerOrGauge() {
    metrics.measured(FailoverMeter.RETRIED, 2, "read", "refused");
    metrics.measured(FailoverMeter.SUBSCRIPTION_GAP, 3_000_000);
    metrics.gauge(FailoverMeter.LAG, () -> 0.5, "h:1");

    assertThat(
            registry
                .get("jedis.failover.calls.retried")
                .tags("client", "m", "category", "read", "reason", "refused")
                .counter()
                .count())
        .isEqualTo(2);
    assertThat(
            registry
                .get("jedis.failover.subscription.gap")
                .timer()
                .totalTime(TimeUnit.MILLISECONDS))
        .isEqualTo(3);
    assertThat(registry.get("jedis.failover.replica.lag").tag("node", "h:1").gauge().value())
        .isEqualTo(0.5);
  }

  @Test
  void detachingRemovesMetersAndIgnoresLaterMeasurements() {
    metrics.measured(FailoverMeter.STALE_READS, 1);
    metrics.detached();
    metrics.measured(FailoverMeter.STALE_READS, 1);
    assertThat(registry.getMeters()).isEmpty();
  }
}
