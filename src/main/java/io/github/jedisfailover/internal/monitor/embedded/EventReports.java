package io.github.jedisfailover.internal.monitor.embedded;

import io.github.jedisfailover.event.FailoverEvent;
import io.github.jedisfailover.internal.base.meters.FailoverMeter;
import io.github.jedisfailover.internal.base.runtime.EventDispatcher;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.metrics.MeterDefinition;
import java.util.Locale;

/**
 * Tells what the core reports: listeners and a log of their own in Sentinel's words, people in
 * sentences.
 */
final class EventReports {
  private static final Log log = Log.of(EventReports.class);
  private static final Log sentinel = Log.of("io.github.jedisfailover.sentinel");

  private final String owner;
  private final EventDispatcher events;
  private final MonotonicClock clock;

  EventReports(String owner, EventDispatcher events, MonotonicClock clock) {
    this.owner = owner;
    this.events = events;
    this.clock = clock;
  }

  void report(CoreAction.Report report) {
    events.publish(
        new FailoverEvent.MonitorReported(owner, clock.wallNow(), report.name(), report.payload()));
    sentinel.debug("[{}] {} {}", owner, report.name(), report.payload());
  }

  /** Takes a measurement. */
  interface Meters {
    void measured(MeterDefinition meter, long amount, String... tags);
  }

  /** Counts what the action tells, if it is a matter for the metrics. */
  void measure(CoreAction action, Meters meters) {
    if (action instanceof CoreAction.CalledDown down) {
      String by = down.by().name().toLowerCase(Locale.ROOT);
      meters.measured(FailoverMeter.MASTERS_DOWN, 1, down.master().master(), by);
    } else if (action instanceof CoreAction.Discarded d) {
      meters.measured(FailoverMeter.WRITES_DISCARDED, d.bytes(), d.masterName());
      log.warn(
          "[{}] Demoting former master {}, which discards up to {} bytes of its replication stream. These may be only monitor messages and unacknowledged writes. Clients with retryWrites report the acknowledged writes that they have lost",
          owner,
          d.old(),
          d.bytes());
    } else {
      log.debug("An embedded monitor ignores the action {}", action);
    }
  }

  void note(CoreAction.Note note) {
    if (note.sentinels()) {
      sentinel.debug("[{}] {}", owner, note.text());
    } else if (note.level() == CoreAction.Level.WARNING) {
      log.warn("[{}] {}", owner, note.line(owner));
    } else {
      log.info("[{}] {}", owner, note.line(owner));
    }
  }
}
