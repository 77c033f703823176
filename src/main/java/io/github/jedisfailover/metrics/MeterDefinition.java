package io.github.jedisfailover.metrics;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Describes one metric of the library, so that a metrics integration can register it. */
@NullMarked
public interface MeterDefinition {
  /** The type of a metric. */
  enum Kind {
    /** A current value that is sampled. */
    GAUGE,
    /** A count that only increases. */
    COUNTER,
    /** A count of events and their durations. */
    TIMER
  }

  /**
   * Returns the name of the metric.
   *
   * @return a dot-separated name, for example {@code jedis.failover.calls.retried}
   */
  String meter();

  /**
   * Returns the type of the metric.
   *
   * @return gauge, counter or timer
   */
  Kind kind();

  /**
   * Returns the unit of the metric.
   *
   * @return for example {@code seconds} or {@code calls}; empty if the metric has no unit
   */
  String unit();

  /**
   * Returns the help text of the metric.
   *
   * @return a short description of what is measured
   */
  String description();

  /**
   * Returns the names of the metric's tags, without the {@code client} tag that all metrics have.
   *
   * @return the names, in the order in which their values are passed to {@link FailoverMetrics}
   */
  List<String> tags();
}
