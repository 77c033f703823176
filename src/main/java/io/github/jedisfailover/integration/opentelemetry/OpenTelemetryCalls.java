package io.github.jedisfailover.integration.opentelemetry;

import io.github.jedisfailover.internal.base.jedis.JavaAgents;
import io.github.jedisfailover.metrics.CallObserver;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.metrics.DoubleHistogram;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A span of kind {@code CLIENT} for each call, from its begin to its end with waits and repeats,
 * child of the span that is current:
 *
 * <pre>{@code
 * RedisFailoverClient.builder()
 *     .observeCalls(OpenTelemetryCalls.of(openTelemetry))
 * }</pre>
 *
 * <p>Its name is the command's; attributes by OpenTelemetry's conventions, and {@code
 * jedis.failover.node.role} and {@code jedis.failover.retries}. No keys, no values. The same calls
 * are counted in the histogram {@code db.client.operation.duration}, if there is a provider of
 * meters. Without {@code observeCalls} there is neither. Thread-safe.
 */
public final class OpenTelemetryCalls implements CallObserver {
  static final AttributeKey<String> SYSTEM = AttributeKey.stringKey("db.system.name");
  static final AttributeKey<String> OPERATION = AttributeKey.stringKey("db.operation.name");
  static final AttributeKey<Long> BATCH_SIZE = AttributeKey.longKey("db.operation.batch.size");
  static final AttributeKey<String> NAMESPACE = AttributeKey.stringKey("db.namespace");
  static final AttributeKey<String> STATUS = AttributeKey.stringKey("db.response.status_code");
  static final AttributeKey<String> ERROR = AttributeKey.stringKey("error.type");
  static final AttributeKey<String> ADDRESS = AttributeKey.stringKey("server.address");
  static final AttributeKey<Long> PORT = AttributeKey.longKey("server.port");
  static final AttributeKey<String> ROLE = AttributeKey.stringKey("jedis.failover.node.role");
  static final AttributeKey<Long> RETRIES = AttributeKey.longKey("jedis.failover.retries");
  static final AttributeKey<String> CLIENT = AttributeKey.stringKey("jedis.failover.client");

  private static final Logger log = LoggerFactory.getLogger(OpenTelemetryCalls.class);
  private static final String SCOPE = "io.github.jedisfailover";
  private static final double NANOS = 1e9;

  /** The buckets that the conventions give, in seconds. */
  private static final List<Double> BUCKETS =
      List.of(0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1.0, 5.0, 10.0);

  private final Tracer tracer;
  private final DoubleHistogram durations;

  private OpenTelemetryCalls(OpenTelemetry openTelemetry) {
    tracer = openTelemetry.getTracer(SCOPE);
    durations =
        openTelemetry
            .getMeter(SCOPE)
            .histogramBuilder("db.client.operation.duration")
            .setUnit("s")
            .setDescription("Duration of database client operations.")
            .setExplicitBucketBoundariesAdvice(BUCKETS)
            .build();
  }

  /**
   * Spans, unless OpenTelemetry's agent runs in this JVM and makes spans of Jedis' commands: then
   * nothing. Whether it does is told by its system properties and environment variables.
   *
   * @param openTelemetry makes the spans; with the agent {@code GlobalOpenTelemetry.get()}
   * @return for the builder's {@code observeCalls}
   */
  public static CallObserver of(OpenTelemetry openTelemetry) {
    Objects.requireNonNull(openTelemetry, "openTelemetry");
    return of(openTelemetry, JavaAgents.openTelemetryTracesJedis());
  }

  static CallObserver of(OpenTelemetry openTelemetry, boolean agent) {
    if (agent) {
      log.info(
          "OpenTelemetryCalls is disabled because the OpenTelemetry Java agent already traces Jedis. To use it instead, set otel.instrumentation.jedis.enabled=false");
      return NONE;
    }
    return new OpenTelemetryCalls(openTelemetry);
  }

  @Override
  public Call begin(String client, int database, String operation, int batchSize) {
    Attributes call =
        Attributes.of(
            SYSTEM,
            "redis",
            OPERATION,
            operation,
            NAMESPACE,
            Integer.toString(database),
            CLIENT,
            client);
    SpanBuilder builder =
        tracer.spanBuilder(operation).setSpanKind(SpanKind.CLIENT).setAllAttributes(call);
    if (batchSize > 1) {
      builder.setAttribute(BATCH_SIZE, (long) batchSize);
    }
    Span span = builder.startSpan();
    return result -> end(span, call, result);
  }

  private void end(Span span, Attributes call, Result result) {
    Attributes end = endOf(result);
    span.setAllAttributes(end);
    span.setAttribute(RETRIES, (long) result.retries());
    if (result.failure() != null) {
      span.setStatus(StatusCode.ERROR);
    }
    span.end();
    durations.record(
        result.nanos() / NANOS,
        call.toBuilder().putAll(end).build(),
        Context.current().with(span)); // leads from a bucket to one of its calls
  }

  /** A failure has a type; a success has none, not even a name for that. */
  private static Attributes endOf(Result result) {
    AttributesBuilder end = Attributes.builder();
    if (result.node() != null) {
      end.put(ADDRESS, result.node().host());
      end.put(PORT, (long) result.node().port());
      end.put(ROLE, result.role().name().toLowerCase(Locale.ROOT));
    }
    if (result.failure() != null) {
      String prefix = result.errorPrefix();
      String type = result.failure().getClass().getName();
      if (!prefix.isEmpty()) {
        end.put(STATUS, prefix);
      }
      end.put(ERROR, prefix.isEmpty() ? type : prefix);
    }
    return end.build();
  }
}
