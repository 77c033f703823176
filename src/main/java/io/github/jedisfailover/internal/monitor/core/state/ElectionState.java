package io.github.jedisfailover.internal.monitor.core.state;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import org.jspecify.annotations.NullMarked;

/**
 * Holds this monitor's last vote in one group, and the time when it may start an election itself.
 */
@NullMarked
public final class ElectionState {
  private String leader = "*";
  private long leaderEpoch;
  private long votedAt = NEVER;
  private long unableToLeadAt = NEVER;
  private long takeoverFor = NEVER;
  private long backoffSince = NEVER;
  private boolean backoffReported;
  private long standAt;
  private boolean lacksCandidate;

  /** The id that received the last vote; {@code *} if it is not known. */
  public String leader() {
    return leader;
  }

  public long leaderEpoch() {
    return leaderEpoch;
  }

  public long votedAt() {
    return votedAt;
  }

  public void vote(String candidate, long epoch, long now) {
    leader = candidate;
    leaderEpoch = epoch;
    votedAt = now;
  }

  /** When this monitor last lacked the replicas to take over from another leader. */
  public long unableToLeadAt() {
    return unableToLeadAt;
  }

  public void recordUnableToLead(long now) {
    unableToLeadAt = now;
  }

  /** Returns {@code true} once for the failure that began at this time. */
  public boolean claimTakeover(long downSince) {
    boolean first = takeoverFor != downSince;
    takeoverFor = downSince;
    return first;
  }

  /** This monitor may have voted in every epoch up to this one. */
  public void skipEpochs(long epoch) {
    leaderEpoch = Math.max(leaderEpoch, epoch);
  }

  /** Only the settle command, which needs no election, may lower the epoch of the last vote. */
  public void reserveEpoch(long epoch) {
    leaderEpoch = epoch - 1;
  }

  public void forgetLeader() {
    leader = "*";
  }

  /** Sentinel's {@code failover_start_time}; {@link Times#NEVER} if there is no backoff. */
  public long backoffSince() {
    return backoffSince;
  }

  public void backOff(long since) {
    backoffSince = since;
    backoffReported = false;
  }

  /** Returns {@code true} once per backoff. */
  public boolean reportBackoff() {
    boolean first = !backoffReported;
    backoffReported = true;
    return first;
  }

  public void endBackoff() {
    backoffSince = NEVER;
  }

  public long standAt() {
    return standAt;
  }

  void standNotBefore(long time) {
    standAt = Math.max(standAt, time);
  }

  public void retryAt(long time) {
    backoffSince = NEVER;
    lacksCandidate = false;
    standAt = time;
  }

  /** Whether the last failover found no node to promote. */
  public boolean lacksCandidate() {
    return lacksCandidate;
  }

  public void awaitCandidate(boolean waits) {
    lacksCandidate = waits;
  }

  /** Called when the group has another master or was reset. The epoch of the last vote is kept. */
  void reset() {
    leader = "*";
    backoffSince = NEVER;
    lacksCandidate = false;
  }
}
