package io.github.jedisfailover.released;

import static io.github.jedisfailover.released.SampleFigures.ANY;
import static io.github.jedisfailover.released.SampleFigures.MASTER;

import io.github.jedisfailover.integration.micrometer.MicrometerFailoverMetrics;
import io.github.jedisfailover.integration.micrometer.ScrapedNames;
import io.github.jedisfailover.internal.base.meters.FailoverMeter;
import io.github.jedisfailover.metrics.CallObserver;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.TopologySnapshot;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.junit.jupiter.api.Test;

/** Dashboards and alerts still find the released metrics. */
class ReleasedMetersTest {
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  /** Reports a topology change, a retry and a call, so that their meters are registered. */
  private void useAll() {
    SampleFigures figures = new SampleFigures();
    FailoverMetrics metrics =
        MicrometerFailoverMetrics.builder(registry)
            .commandDurations(true)
            .build()
            .ofClient(figures);
    metrics.topologyChanged(TopologySnapshot.UNKNOWN, figures.topology());
    metrics.retried(ANY, ANY);
    metrics
        .calls()
        .begin(ANY, 0, ANY, 1)
        .ended(new CallObserver.Result(1, MASTER, NodeRole.MASTER, 0, null));
  }

  @Test
  void namesTypesAndTagsStayCompatible() {
    useAll();
    Facts facts = new Facts();
    for (Meter meter : registry.getMeters()) {
      String name = meter.getId().getName();
      facts.add(name + " is a " + meter.getId().getType());
      for (Tag tag : meter.getId().getTags()) {
        facts.add(name + " has " + tag.getKey());
        if (!tag.getValue().contains(ANY) && tag.getValue().matches("[a-z-]+")) {
          facts.add(name + " has " + tag.getKey() + "=" + tag.getValue());
        }
      }
    }
    for (FailoverMeter meter : FailoverMeter.values()) {
      if (registry.find(meter.meter()).meter() == null) { // it is registered on first use
        facts.add(meter.meter() + " is a " + meter.kind());
        meter.tags().forEach(tag -> facts.add(meter.meter() + " has " + tag));
      }
    }
    ScrapedNames.of(registry).forEach(name -> facts.add(name + " in Prometheus"));
    ReleasedList.of("meters").check(facts);
  }
}
