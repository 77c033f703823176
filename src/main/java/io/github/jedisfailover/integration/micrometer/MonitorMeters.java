package io.github.jedisfailover.integration.micrometer;

import io.github.jedisfailover.internal.base.meters.FailoverMeter;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.metrics.MeterDefinition;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Records the metrics of one monitor, and all metrics that need no special handling. Thread-safe.
 */
@NullMarked
class MonitorMeters implements FailoverMetrics {
  private final Meters meters;

  MonitorMeters(Meters meters) {
    this.meters = meters;
  }

  @Override
  public void measured(MeterDefinition meter, long amount, String... tags) {
    meters.measured(meter, amount, tags);
  }

  @Override
  public void gauge(MeterDefinition meter, DoubleSupplier value, String... tags) {
    meters.gauge(meter, value, tags);
  }

  @Override
  public void monitorDelay(long millis) {
    meters.measured(FailoverMeter.MONITOR_DELAY, TimeUnit.MILLISECONDS.toNanos(millis));
  }

  @Override
  public void detached() {
    meters.close();
  }
}
