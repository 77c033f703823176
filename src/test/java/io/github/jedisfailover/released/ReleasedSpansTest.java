package io.github.jedisfailover.released;

import io.github.jedisfailover.integration.opentelemetry.OpenTelemetryCalls;
import io.github.jedisfailover.metrics.CallObserver;
import io.github.jedisfailover.topology.NodeRole;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisDataException;

/** Trace queries still find the released span attributes. */
class ReleasedSpansTest {
  @Test
  void attributesAreKept() {
    Facts facts = new Facts();
    InMemorySpanExporter spans = InMemorySpanExporter.create();
    try (SdkTracerProvider tracers =
        SdkTracerProvider.builder().addSpanProcessor(SimpleSpanProcessor.create(spans)).build()) {
      OpenTelemetryCalls.of(OpenTelemetrySdk.builder().setTracerProvider(tracers).build())
          .begin("any", 0, "GET", 2)
          .ended(
              new CallObserver.Result(
                  1, SampleFigures.MASTER, NodeRole.MASTER, 0, new JedisDataException("ERR any")));
      spans.getFinishedSpanItems().stream()
          .flatMap(span -> span.getAttributes().asMap().keySet().stream())
          .forEach(key -> facts.add(key.getKey() + " is a " + key.getType()));
    }
    ReleasedList.of("spans").check(facts);
  }
}
