package io.github.jedisfailover.internal.monitor.core.state;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import io.github.jedisfailover.internal.monitor.core.decision.FailureTable;
import io.github.jedisfailover.internal.monitor.core.decision.MasterTable;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The state of a group under one master. A master switch replaces it as a whole. */
@NullMarked
public final class MasterTerm {
  /** The offset that replicas must have reached is at least this old. */
  private static final long OFFSET_AGE_MILLIS = 1_000;

  /** When the switch to this master happened; {@link Times#NEVER} for the first master. */
  public final long switchedAt;

  /** Why the previous master was replaced; empty for a switchover. */
  public final String replacedFor;

  private MasterTable.Decision decision = MasterTable.Decision.of(MasterTable.Row.UNDECIDED);
  private long patientSince;
  private long newSince;
  private long decidedAt;
  private long changedAt;
  private boolean failed;
  private boolean down;
  private boolean outranked;
  private boolean silent;
  private boolean moved;
  private @Nullable InfoReport successor;
  private FailureTable.Verdict goneBy = FailureTable.Verdict.WAIT;
  private long exitedSince = NEVER;
  private long goneSince = NEVER;
  private long restartSince = NEVER;
  private long oDownSince = NEVER;
  private long settledOffset;
  private long recentOffset;
  private long recentOffsetAt = NEVER;
  private String trouble = "";
  private int promotedPriority = -1;
  private long unconfirmedSince = NEVER;
  private boolean guessed;

  MasterTerm(long switchedAt, String replacedFor, long now) {
    this.switchedAt = switchedAt;
    this.replacedFor = replacedFor;
    this.patientSince = switchedAt;
    this.newSince = switchedAt;
    this.decidedAt = now;
    this.changedAt = now;
  }

  /** {@code SENTINEL RESET} forgets all observations, and confirms no master. */
  public MasterTerm afterReset(long now) {
    MasterTerm next = new MasterTerm(switchedAt, replacedFor, now);
    next.awaitConfirmation(guessed, unconfirmedSince);
    next.patientSince = patientSince;
    next.newSince = newSince;
    return next;
  }

  /** When the switch to this master happened, also if an earlier leader has made it. */
  public long patientSince() {
    return patientSince;
  }

  /** The latest time at which a failover to this master may have happened. */
  public long newSince() {
    return newSince;
  }

  /**
   * Notes that an earlier leader has switched to this master.
   *
   * @param exact {@code false} if the switch may have happened long before this time
   */
  public void inheritSwitch(long time, boolean exact) {
    newSince = time;
    patientSince = exact ? time : patientSince;
  }

  /** Notes that the switch was planned, so that no slow command is retried on this master. */
  public void beganWithSwitchover() {
    newSince = NEVER;
  }

  /** The last result of {@link MasterTable}. */
  public MasterTable.Decision decision() {
    return decision;
  }

  /**
   * @param holdMillis how long a row must apply before the master counts as down for it
   */
  public void decide(MasterTable.Decision next, long holdMillis, long now) {
    decidedAt = next.row() == decision.row() ? decidedAt : now;
    decision = next;
    failed = next.row().needsElection() && (failed || now - decidedAt >= holdMillis);
  }

  /** Whether the table calls for an election. */
  public boolean hasFailed() {
    return failed;
  }

  /** When the master last showed another process or role. */
  public long changedAt() {
    return changedAt;
  }

  public void masterChanged(long now) {
    changedAt = now;
    outranked = false;
  }

  /** Whether a replica was preferred to the process that runs at the master's address. */
  public boolean isOutranked() {
    return outranked;
  }

  public void markOutranked() {
    outranked = true;
  }

  /** Whether the master is silent, loads for too long, or cannot save. */
  public boolean isDown() {
    return down;
  }

  public boolean isSilent() {
    return silent;
  }

  public void observe(boolean isSilent, boolean isUnfit) {
    silent = isSilent;
    down = isSilent || isUnfit;
  }

  /** Whether a process at another address has succeeded the master under its host name. */
  public boolean hasMoved() {
    return moved;
  }

  public void markMoved(boolean hasMoved) {
    moved = hasMoved;
  }

  /** Returns whether that successor is new, or has changed its role. */
  public boolean noteSuccessor(InfoReport info) {
    InfoReport before = successor;
    successor = info;
    return before == null
        || !before.runId().equals(info.runId())
        || before.master() != info.master();
  }

  /** The verdict for which {@link #isGone()} holds; otherwise {@code WAIT}. */
  public FailureTable.Verdict goneBy() {
    return goneBy;
  }

  /** Whether the master has exited, or has timed out early and no client has a lease for it. */
  public boolean isGone() {
    return exitedSince != NEVER;
  }

  /** Since when no process is known to be at the master's address. */
  public long exitedSince() {
    return exitedSince;
  }

  /** Since when the accepted process is known to be gone, also if another one answers now. */
  public long goneSince() {
    return goneSince;
  }

  public void markGone(FailureTable.Verdict verdict, long since) {
    goneBy = verdict;
    exitedSince = since;
    goneSince = goneSince == NEVER ? since : goneSince;
  }

  /** Notes that the master may be restarting. Repeated crashes count from the first one. */
  public void expectRestart(long since) {
    restartSince = restartSince == NEVER ? since : restartSince;
  }

  /** Whether the accepted process has closed its connection or has exited. */
  public boolean expectsRestart() {
    return restartSince != NEVER;
  }

  public void endRestart() {
    restartSince = NEVER;
  }

  public boolean isWithinRestartGrace(long graceMillis, long now) {
    return restartSince != NEVER && now - restartSince < graceMillis;
  }

  public void answerAgain() {
    goneBy = FailureTable.Verdict.WAIT;
    exitedSince = NEVER;
  }

  /** An offset that the accepted process had reached; 0 if none was seen. */
  public long settledOffset() {
    return settledOffset;
  }

  /** The accepted process has answered INFO as a master. */
  public void masterSeen(long offset, long now) {
    goneSince = NEVER;
    if (offset < recentOffset) {
      settledOffset = 0; // It is a new process, which counts from its own start.
      recentOffset = 0;
    }
    if (now - recentOffsetAt >= OFFSET_AGE_MILLIS) {
      settledOffset = recentOffset;
      recentOffset = offset;
      recentOffsetAt = now;
    }
  }

  public boolean isObjectivelyDown() {
    return oDownSince != NEVER;
  }

  public long oDownSince() {
    return oDownSince;
  }

  public void markObjectivelyDown(boolean isDown, long now) {
    oDownSince = isDown ? now : NEVER;
  }

  /** Why the master could not be used, until it is known to be healthy again. */
  public String trouble() {
    return trouble;
  }

  public void rememberTrouble(String text) {
    trouble = text;
  }

  /** The priority that the master had as a replica, if this monitor promoted it; else -1. */
  public int promotedPriority() {
    return promotedPriority;
  }

  public void awaitPreferredReplica(int priority) {
    promotedPriority = priority;
  }

  public void endPreference() {
    promotedPriority = -1;
  }

  /** Whether other monitors, or the nodes, name the same master as this monitor did at startup. */
  public boolean isConfirmed() {
    return unconfirmedSince == NEVER;
  }

  public long unconfirmedSince() {
    return unconfirmedSince;
  }

  /** Whether several seeds were masters at startup, and nothing was stored. */
  public boolean wasGuessed() {
    return guessed;
  }

  public void awaitConfirmation(boolean isGuess, long now) {
    unconfirmedSince = now;
    guessed = isGuess;
  }

  public void confirm() {
    unconfirmedSince = NEVER;
  }
}
