package io.github.jedisfailover.internal.program.cli.monitor;

import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Logs the problems that last for two health checks, because no application reads the report. It
 * repeats a warning once a minute, or sooner if the status changes.
 */
@NullMarked
final class HealthLog {
  private static final Log log = Log.of(HealthLog.class);
  private static final long REPEAT_MILLIS = 60_000;

  private final MonotonicClock clock;
  private HealthStatus previous = HealthStatus.UP;
  private @Nullable HealthStatus logged;
  private long loggedAt;

  HealthLog(MonotonicClock clock) {
    this.clock = clock;
  }

  void report(HealthReport health) {
    HealthStatus status = health.status();
    boolean due = status != logged || clock.millis() - loggedAt >= REPEAT_MILLIS;
    if (status == HealthStatus.UP && logged != status) {
      log.info("[{}] health is UP", health.client());
      logged = status;
    } else if (status != HealthStatus.UP && previous != HealthStatus.UP && due) {
      log.warn("[{}] health is {}: {}", health.client(), status, String.join(" ", health.reasons()));
      logged = status;
      loggedAt = clock.millis();
    }
    previous = status;
  }
}
