package io.github.jedisfailover.internal.discovery.lease;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * One answer of a voter; times in nanoseconds of one clock. Pure.
 *
 * @param askedAt when the question was sent: what the voter says was true then or later
 * @param answeredAt when the answer was there
 * @param votedBy since when the voter is known to have given its last vote
 */
@NullMarked
record TimedVoterStatus(VoterStatus word, long askedAt, long answeredAt, long votedBy) {
  /**
   * @param before the same voter's last answer; {@code null} if this is its first
   */
  static TimedVoterStatus after(
      TimedVoterStatus before, VoterStatus word, long askedAt, long answeredAt) {
    boolean sameVote = before != null && before.word.votedEpoch() == word.votedEpoch();
    return new TimedVoterStatus(word, askedAt, answeredAt, sameVote ? before.votedBy : answeredAt);
  }

  /** Before this time the voter cannot call its master down. */
  long patienceEnds() {
    return askedAt + TimeUnit.MILLISECONDS.toNanos(word.patienceMillis());
  }
}
