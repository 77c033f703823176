package io.github.jedisfailover.integration.opentelemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.metrics.data.HistogramPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.testing.exporter.InMemoryMetricReader;
import java.util.Collection;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.exceptions.JedisDataException;

/** Call durations are recorded according to OpenTelemetry's semantic conventions. */
class OperationDurationIT {
  private static final AttributeKey<String> NAME = AttributeKey.stringKey("db.operation.name");
  private static final AttributeKey<String> ERROR = AttributeKey.stringKey("error.type");
  private static final AttributeKey<String> STATUS =
      AttributeKey.stringKey("db.response.status_code");

  @Test
  void onlyFailuresHaveAnErrorTypeAndASingleCommandIsNotABatch() {
    InMemoryMetricReader reader = InMemoryMetricReader.create();
    try (RedisServers servers = RedisServers.open();
        SdkMeterProvider meters = SdkMeterProvider.builder().registerMetricReader(reader).build()) {
      RedisNode only = servers.start();
      OpenTelemetrySdk telemetry = OpenTelemetrySdk.builder().setMeterProvider(meters).build();
      try (RedisFailoverClient redis =
          RedisFailoverClient.builder()
              .nodes(only.address())
              .staticNodes()
              .observeCalls(OpenTelemetryCalls.of(telemetry))
              .build()) {
        redis.set("text", "a");
        assertThatThrownBy(() -> redis.lpush("text", "b")).isInstanceOf(JedisDataException.class);
        try (AbstractPipeline alone = redis.pipelined()) {
          alone.incr("n");
        }
        try (AbstractPipeline two = redis.pipelined()) {
          two.incr("n");
          two.incr("n");
        }
      }
      Collection<MetricData> all = reader.collectAllMetrics();
      assertThat(all).singleElement().extracting(MetricData::getUnit).isEqualTo("s");
      MetricData durations = all.iterator().next();
      assertThat(durations.getName()).isEqualTo("db.client.operation.duration");
      Map<String, HistogramPointData> calls =
          durations.getHistogramData().getPoints().stream()
              .collect(Collectors.toMap(p -> p.getAttributes().get(NAME), Function.identity()));
      assertThat(calls).containsOnlyKeys("SET", "LPUSH", "INCR", "PIPELINE INCR");
      assertThat(calls.get("SET").getBoundaries()).startsWith(0.001).endsWith(10.0);
      assertThat(calls.get("SET").getAttributes().asMap()).doesNotContainKeys(ERROR, STATUS);
      assertThat(calls.get("LPUSH").getAttributes().asMap())
          .containsEntry(ERROR, "WRONGTYPE")
          .containsEntry(STATUS, "WRONGTYPE")
          .containsEntry(AttributeKey.longKey("server.port"), (long) only.port());
    }
  }
}
