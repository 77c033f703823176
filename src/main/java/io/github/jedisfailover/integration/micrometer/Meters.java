package io.github.jedisfailover.integration.micrometer;

import io.github.jedisfailover.internal.base.meters.FailoverMeter;
import io.github.jedisfailover.metrics.MeterDefinition;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.stream.LongStream;

/**
 * The meters of one client or monitor: each is made by its definition, and all can be removed.
 * Thread-safe.
 */
final class Meters {
  /** The buckets that its conventions give to {@code db.client.operation.duration}. */
  private static final Duration[] OPENTELEMETRYS =
      LongStream.of(1, 5, 10, 50, 100, 500, 1_000, 5_000, 10_000)
          .mapToObj(Duration::ofMillis)
          .toArray(Duration[]::new);

  private final MeterRegistry registry;
  private final Tags common;
  private final Set<Meter> made = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  Meters(MeterRegistry registry, String client, Tags more) {
    this.registry = registry;
    this.common = more.and(FailoverMeter.Tags.CLIENT, client);
  }

  /**
   * @param values of the definition's tags, in its order
   */
  Timer timer(MeterDefinition definition, String... values) {
    return kept(
        Timer.builder(definition.meter())
            .description(definition.description())
            .tags(tags(definition, values))
            .serviceLevelObjectives(buckets(definition))
            .register(registry));
  }

  /** From how many calls took up to each of these, quantiles are worked out. */
  private static Duration[] buckets(MeterDefinition definition) {
    return definition == FailoverMeter.OPERATION_DURATION ? OPENTELEMETRYS : new Duration[0];
  }

  Counter counter(MeterDefinition definition, String... values) {
    return kept(
        Counter.builder(definition.meter())
            .description(definition.description())
            .baseUnit(unit(definition))
            .tags(tags(definition, values))
            .register(registry));
  }

  Gauge gauge(MeterDefinition definition, DoubleSupplier value, String... values) {
    return kept(
        Gauge.builder(definition.meter(), value::getAsDouble)
            .description(definition.description())
            .baseUnit(unit(definition))
            .tags(tags(definition, values))
            .register(registry));
  }

  /** Is there before anything happened, so that the first time shows as a rate. */
  void fromZero(MeterDefinition definition, String... values) {
    switch (definition.kind()) {
      case TIMER -> timer(definition, values);
      case COUNTER -> counter(definition, values);
      case GAUGE -> {} // whoever has the value registers it
    }
  }

  /**
   * @param amount events, or nanoseconds for a timer
   */
  void measured(MeterDefinition definition, long amount, String... values) {
    if (closed) {
      return; // a client that began meanwhile may have the same meter
    }
    if (definition.kind() == MeterDefinition.Kind.TIMER) {
      timer(definition, values).record(amount, TimeUnit.NANOSECONDS);
    } else {
      counter(definition, values).increment(amount);
    }
  }

  private static String unit(MeterDefinition definition) {
    // the others would only be repeated at the end of Prometheus' names
    boolean shown = List.of("seconds", "bytes").contains(definition.unit());
    return shown ? definition.unit() : null;
  }

  private Tags tags(MeterDefinition definition, String... values) {
    List<String> keys = definition.tags();
    List<Tag> tags = new ArrayList<>(keys.size());
    for (int i = 0; i < keys.size(); i++) {
      tags.add(Tag.of(keys.get(i), values[i]));
    }
    return common.and(tags);
  }

  private <M extends Meter> M kept(M meter) {
    made.add(meter);
    if (closed) {
      remove(meter);
    }
    return meter;
  }

  void remove(Meter meter) {
    if (made.remove(meter)) {
      registry.remove(meter);
    }
  }

  /** All go, and what is made later goes at once. */
  void close() {
    closed = true;
    List.copyOf(made).forEach(this::remove);
  }
}
