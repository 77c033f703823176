package io.github.jedisfailover.internal.discovery.startup;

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

  /**
   * A master replicates the marker of a running script only when it begins to reply {@code BUSY}.
   * If it is replaced earlier, its successor lacks the marker, and the script is retried there.
   *
   * @param thresholdMillis 0 if the master never replies {@code BUSY}
   */
  static Optional<String> ofRetriedScripts(Detection detection, long thresholdMillis) {
    if (thresholdMillis > 0 && detection.millis() > thresholdMillis) {
      return Optional.empty();
    }
    String conflict =
        thresholdMillis == 0
            ? "the master's busy-reply-threshold is 0, so it never replies BUSY"
            : "%s (%d ms) is not above the master's busy-reply-threshold (%d ms)"
                .formatted(detection.setting(), detection.millis(), thresholdMillis);
    return Optional.of(
        "retryWrites can retry an endless script on the next master, which then hangs too, because %s. Keep %s above a positive busy-reply-threshold on all nodes"
            .formatted(conflict, detection.setting()));
  }
}
