package io.github.jedisfailover.internal.discovery.startup;

import io.github.jedisfailover.internal.client.routing.retry.Silence;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Decides which timeouts defeat each other, and words the warnings. Pure. */
@NullMarked
final class TimeoutConflicts {
  private TimeoutConflicts() {}

  /**
   * The silence after which the master is replaced.
   *
   * @param setting the name under which an operator can change it
   */
  record Detection(String setting, long millis) {
    static Detection ofMonitor(long downAfterMillis, long hungAfterMillis) {
      return hungAfterMillis > 0 && hungAfterMillis < downAfterMillis
          ? new Detection("hungAfter", hungAfterMillis)
          : new Detection("downAfter", downAfterMillis);
    }

    /**
     * Returns the time after which a quorum considers the master down. If fewer monitors have
     * reported their {@code downAfter}, the longest time counts.
     */
    static Optional<Detection> ofQuorum(String setting, List<Long> reported, int quorum) {
      return reported.stream()
          .sorted()
          .limit(Math.max(1, quorum))
          .max(Long::compare)
          .map(millis -> new Detection(setting, millis));
    }
  }

  /** Redis Sentinels wait that long also for a master that has crashed. */
  static Optional<String> ofSentinels(Detection sentinels, long callTimeoutMillis) {
    if (sentinels.millis() < callTimeoutMillis) {
      return Optional.empty();
    }
    return Optional.of(
        "callTimeout (%d ms) is not above the Sentinels' down-after-milliseconds (%d), so calls fail before a failed master is replaced. Raise callTimeout to a few seconds above that time, or lower it on the Sentinels"
            .formatted(callTimeoutMillis, sentinels.millis()));
  }

  /** The client retries a script whose master is replaced before its {@link Silence} is long. */
  static Optional<String> ofRetriedScripts(Detection detection) {
    if (detection.millis() >= Silence.LONG_MILLIS) {
      return Optional.empty();
    }
    return Optional.of(
        "retryWrites can retry an endless script on the next master, which then hangs too, because %s (%d ms) is below %d ms. Raise it to at least that time"
            .formatted(detection.setting(), detection.millis(), Silence.LONG_MILLIS));
  }
}
