package io.github.jedisfailover.internal.discovery.lease;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A monitor's reply with its times, which are nanoseconds of one clock. Pure.
 *
 * @param askedAt when the query was sent; the status was true at this time or later
 * @param answeredAt when the reply arrived
 * @param voteSeenAt when a reply first showed the monitor's last vote
 */
@NullMarked
record TimedVoterStatus(VoterStatus status, long askedAt, long answeredAt, long voteSeenAt) {
  /**
   * @param previous the same monitor's previous reply; {@code null} if this is its first
   */
  static TimedVoterStatus after(
      @Nullable TimedVoterStatus previous, VoterStatus status, long askedAt, long answeredAt) {
    long voteSeenAt =
        previous != null && previous.status.votedEpoch() == status.votedEpoch()
            ? previous.voteSeenAt
            : answeredAt;
    return new TimedVoterStatus(status, askedAt, answeredAt, voteSeenAt);
  }

  /** The earliest time at which the monitor can mark its master as down. */
  long grantedUntil() {
    return askedAt + TimeUnit.MILLISECONDS.toNanos(status.grantedMillis());
  }
}
