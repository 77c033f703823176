package io.github.jedisfailover.internal.program.cli.monitor;

import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.internal.base.runtime.Log;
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

  private HealthStatus previous = HealthStatus.UP;
  private @Nullable HealthStatus logged;
  private long loggedAt;

  /** Returns whether it has logged this report. */
  boolean report(HealthReport health, long nowMillis) {
    HealthStatus status = health.status();
    boolean lasting = previous != HealthStatus.UP;
    previous = status;
    if (status == HealthStatus.UP) {
      if (logged == status) {
        return false;
      }
      log.info("[{}] health is UP", health.client());
    } else if (lasting && (status != logged || nowMillis - loggedAt >= REPEAT_MILLIS)) {
      log.warn(
          "[{}] health is {}: {}", health.client(), status, String.join(" ", health.reasons()));
    } else {
      return false;
    }
    logged = status;
    loggedAt = nowMillis;
    return true;
  }
}
