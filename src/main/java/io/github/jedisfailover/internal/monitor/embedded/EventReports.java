package io.github.jedisfailover.internal.monitor.embedded;

import io.github.jedisfailover.event.FailoverEvent;
import io.github.jedisfailover.internal.base.runtime.EventDispatcher;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;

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

  void note(CoreAction.Note note) {
    if (note.sentinels()) {
      sentinel.debug("[{}] {}", owner, note.text());
    } else if (note.level() == CoreAction.Level.WARNING) {
      log.warn("[{}] {}", owner, note.text());
    } else {
      log.info("[{}] {}", owner, note.text());
    }
  }
}
