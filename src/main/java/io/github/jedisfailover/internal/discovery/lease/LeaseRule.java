package io.github.jedisfailover.internal.discovery.lease;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Until when no failover can replace a master; pure.
 *
 * <p>A failover begins with {@code quorum} voters that call the master down. Of all others one more
 * than can be missing is needed to be sure that there are not as many: {@code voters - quorum + 1}.
 * Each of them says how long it has waited for the master's answer, and so when it calls the master
 * down at the earliest. That counts from the question: when the voter spoke is not known, but not
 * before.
 *
 * <p>A failover that has begun already shows in a vote: whoever leads it got one from each
 * majority.
 */
@NullMarked
final class LeaseRule {
  /**
   * Whoever was voted for and is not heard of leads no more: so long an election takes at most, as
   * {@code election-timeout} in Redis' sentinel.c.
   */
  static final long VOTE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Long before everything; differences with it do not overflow. */
  static final long NEVER = Long.MIN_VALUE / 4;

  private LeaseRule() {}

  /**
   * @param all the last answer of each voter that gave one
   * @param listed how many voters the client knows
   * @return a time that may have passed already; {@link #NEVER} if too few voters speak for this
   *     master
   */
  static long until(NodeAddress master, Collection<TimedVoterStatus> all, int listed, long now) {
    List<Long> ends =
        all.stream()
            .filter(h -> h.word().master().equals(master) && h.word().patienceMillis() > 0)
            .filter(h -> !h.word().hasVotedSince() || isOver(h, all, listed, now))
            .map(TimedVoterStatus::patienceEnds)
            .sorted(Comparator.reverseOrder())
            .toList();
    int needed = needed(all, listed);
    return ends.size() < needed ? NEVER : ends.get(needed - 1);
  }

  /** By the largest number of voters and the smallest quorum that anybody names. */
  private static int needed(Collection<TimedVoterStatus> all, int listed) {
    int voters = all.stream().mapToInt(h -> h.word().voters()).reduce(listed, Math::max);
    int quorum = all.stream().mapToInt(h -> h.word().quorum()).min().orElse(1);
    return Math.max(1, voters - quorum + 1);
  }

  /**
   * Whether the failover that this vote was for has ended without a new master: everybody was asked
   * since, and nobody leads one or names another.
   */
  private static boolean isOver(
      TimedVoterStatus voter, Collection<TimedVoterStatus> all, int listed, long now) {
    long votedBy = voter.votedBy();
    boolean nobodyLeads =
        all.size() >= listed
            && all.stream().allMatch(h -> h.word().master().equals(voter.word().master()))
            && all.stream().allMatch(h -> h.askedAt() >= votedBy && !h.word().leads());
    return nobodyLeads || now - votedBy >= VOTE_NANOS;
  }
}
