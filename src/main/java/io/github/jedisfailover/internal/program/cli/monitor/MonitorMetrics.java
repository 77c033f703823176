package io.github.jedisfailover.internal.program.cli.monitor;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.event.FailoverEvent;
import io.github.jedisfailover.event.FailoverListener;
import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.integration.micrometer.MicrometerFailoverMetrics;
import io.github.jedisfailover.internal.base.meters.FailoverMeter;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.jspecify.annotations.NullMarked;

/** Collects the metrics of a monitor, including its readiness. Thread-safe. */
@NullMarked
final class MonitorMetrics implements FailoverListener {
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private volatile boolean ready;

  /** Builds the client that is measured. */
  RedisFailoverClient build(RedisFailoverClient.Builder builder) {
    FailoverMetrics metrics = new MicrometerFailoverMetrics(registry);
    RedisFailoverClient client = builder.metrics(metrics).listener(this).build();
    HealthReport health = client.health();
    String group = health.masterName();
    FailoverMetrics own = metrics.ofMonitor(health.client());
    own.gauge(FailoverMeter.MONITOR_READY, () -> ready ? 1 : 0, group);
    own.measured(FailoverMeter.WRITES_DISCARDED, 0, group);
    return client;
  }

  @Override
  public void onTopologyChanged(FailoverEvent.TopologyChanged event) {
    if (event.after().master().isPresent()) {
      ready = true;
    }
  }

  /**
   * Whether the client has ever found the group. An outage of Redis must not remove all Sentinel
   * ports from their load balancer, because their clients need them most at that time.
   */
  boolean ready() {
    return ready;
  }

  /** Returns all metrics in Prometheus' text format. */
  String scrape() {
    return registry.scrape();
  }
}
