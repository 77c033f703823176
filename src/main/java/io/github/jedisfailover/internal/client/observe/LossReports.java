package io.github.jedisfailover.internal.client.observe;

import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.event.LostWrites;
import io.github.jedisfailover.internal.base.meters.FailoverMeter;
import io.github.jedisfailover.internal.base.runtime.EventDispatcher;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.metrics.FailoverMetrics;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;

/**
 * Passes a report of lost writes to the log, the metrics, the dump and the listeners. Thread-safe.
 */
@NullMarked
final class LossReports {
  private static final Log log = Log.of(LossReports.class);

  private static final int MOST_IN_DUMP = 10;

  private final FailoverMetrics metrics;
  private final EventDispatcher events;
  private final List<String> last = new CopyOnWriteArrayList<>();

  LossReports(FailoverMetrics metrics, EventDispatcher events) {
    this.metrics = metrics;
    this.events = events;
  }

  void report(LostWrites lost, Durability durability) {
    String period =
        "between "
            + lost.from().truncatedTo(ChronoUnit.MILLIS)
            + " and "
            + lost.until().truncatedTo(ChronoUnit.MILLIS);
    if (lost.proven()) {
      log.warn(
          "[{}] about {} acknowledged writes are lost. They were acknowledged {}, and the master {} lacks them. {}",
          lost.client(),
          lost.writes(),
          period,
          lost.master(),
          durability == Durability.REPLICATED
              ? "Write them again if they matter. Durability 'replicated' does not cover views with a lower level, several failures at once, or a master that an operator has chosen"
              : "Write them again if they matter, and set durability to replicated to prevent such losses");
      metrics.measured(FailoverMeter.WRITES_LOST, lost.writes());
    } else {
      log.warn(
          "[{}] up to {} acknowledged writes may be missing. They were acknowledged {}, and the master {} lacks their marker key. A flush or an eviction also removes that key, so check the data",
          lost.client(),
          lost.writes(),
          period,
          lost.master());
    }
    last.add(
        (lost.proven() ? "about " : "up to ")
            + lost.writes()
            + (lost.proven() ? " are lost on " : " may be missing on ")
            + lost.master()
            + ", acknowledged "
            + period);
    if (last.size() > MOST_IN_DUMP) {
      last.remove(0);
    }
    events.publish(lost);
  }

  /** Returns the last reports, oldest first. */
  List<String> describe() {
    return List.copyOf(last);
  }
}
