package io.github.jedisfailover.internal.discovery.lease;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Computes the time until which no failover can replace a master. Pure.
 *
 * <p>A failover begins when {@code quorum} monitors mark the master as down. That is impossible
 * while {@code voters - quorum + 1} monitors do not. Each monitor reports how long it has waited
 * for the master's reply, which gives the earliest time at which it can mark the master as down.
 * The time counts from when the query was sent, because the monitor cannot have replied earlier.
 *
 * <p>A failover that has already begun shows as a vote, because its leader has a vote from at least
 * one member of every majority.
 */
@NullMarked
final class LeaseRule {
  /**
   * The longest duration of an election, as {@code election-timeout} in Redis' sentinel.c. After
   * it, a candidate that has shown no result is no longer the leader.
   */
  static final long VOTE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** A time in the distant past. Differences with it do not overflow. */
  static final long NEVER = Long.MIN_VALUE / 4;

  private LeaseRule() {}

  /**
   * Returns the end of the lease, which may have passed already.
   *
   * @param all the last reply of each monitor that has replied
   * @param listed how many monitors the client knows
   * @return {@link #NEVER} if too few monitors grant time to this master
   */
  static long until(NodeAddress master, Collection<TimedVoterStatus> all, int listed, long now) {
    List<Long> ends =
        all.stream()
            .filter(
                reply ->
                    reply.status().master().equals(master) && reply.status().grantedMillis() > 0)
            .filter(
                reply -> !reply.status().hasVotedSince() || isElectionOver(reply, all, listed, now))
            .map(TimedVoterStatus::grantedUntil)
            .sorted(Comparator.reverseOrder())
            .toList();
    int needed = needed(all, listed);
    return ends.size() < needed ? NEVER : ends.get(needed - 1);
  }

  /** Assumes the largest number of monitors and the smallest quorum that are reported. */
  private static int needed(Collection<TimedVoterStatus> all, int listed) {
    int voters = all.stream().mapToInt(reply -> reply.status().voters()).reduce(listed, Math::max);
    int quorum = all.stream().mapToInt(reply -> reply.status().quorum()).min().orElse(1);
    return Math.max(1, voters - quorum + 1);
  }

  /**
   * Whether the failover for which this monitor voted has ended without a new master. It has if the
   * election has timed out, or if all monitors were queried since the vote and none leads a
   * failover or reports another master.
   */
  private static boolean isElectionOver(
      TimedVoterStatus voter, Collection<TimedVoterStatus> all, int listed, long now) {
    long voteSeenAt = voter.voteSeenAt();
    boolean noLeader =
        all.size() >= listed
            && all.stream()
                .allMatch(reply -> reply.status().master().equals(voter.status().master()))
            && all.stream()
                .allMatch(reply -> reply.askedAt() >= voteSeenAt && !reply.status().leads());
    return noLeader || now - voteSeenAt >= VOTE_NANOS;
  }
}
