package io.github.jedisfailover.internal.monitor.core.decision;

import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import org.jspecify.annotations.NullMarked;

/**
 * Decides how much of the master's silence counts towards {@code hungAfter}. Pure.
 *
 * @param silentMillis how long a valid reply has been due, also under earlier leaders
 * @param errorMillis the time since the last error reply, such as {@code BUSY}
 * @param watchedMillis how long this leader has watched the master
 * @param ageMillis how long ago a failover may have made the node the master
 */
@NullMarked
public record HangRule(long silentMillis, long errorMillis, long watchedMillis, long ageMillis) {
  /** A longer time would let calls time out if the leader changes late in a hang. */
  private static final long OWN_WATCH_MILLIS = 3_000;

  /** Returns 0 if only {@code downAfter} applies to this silence. */
  public long countedMillis(MasterSettings settings) {
    // The command that has blocked the former master may be retried on a new one, which also forks
    // for full resynchronizations. Another failover would repeat both.
    boolean beganWhileNew = ageMillis - silentMillis < settings.downAfterMillis();
    if (settings.hungAfterMillis() == 0 || beganWhileNew) {
      return 0;
    }
    // Earlier leaders report a script as silence too, and its BUSY replies can take seconds.
    long provenMillis = watchedMillis + settings.hungAfterMillis() - OWN_WATCH_MILLIS;
    return Math.min(silentMillis, Math.min(errorMillis, provenMillis));
  }
}
