package io.github.jedisfailover.internal.discovery.startup;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether calls end before Redis Sentinels replace a master, and words the warning. Pure.
 */
@NullMarked
final class TimeoutConflicts {
  private TimeoutConflicts() {}

  /**
   * Compares {@code callTimeout} with the time after which a quorum considers the master down, even
   * after a crash. If fewer Sentinels have reported their time, the longest one counts.
   */
  static Optional<String> ofSentinels(
      List<Long> downAfterMillis, int quorum, long callTimeoutMillis) {
    return downAfterMillis.stream()
        .sorted()
        .limit(Math.max(1, quorum))
        .max(Long::compare)
        .filter(millis -> millis >= callTimeoutMillis)
        .map(
            millis ->
                "callTimeout (%d ms) is not above the Sentinels' down-after-milliseconds (%d), so calls fail before a failed master is replaced. Raise callTimeout to a few seconds above that time, or lower it on the Sentinels"
                    .formatted(callTimeoutMillis, millis));
  }
}
