package io.github.jedisfailover.internal.failover;

import static io.github.jedisfailover.internal.failover.Times.NEVER;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** The state of one failover that this monitor leads. The end of the failover discards it. */
final class FailoverAttempt {
  /** What started the failover. */
  enum Trigger {
    /** A quorum considers the master down. */
    FAILURE,
    /** {@code SENTINEL FAILOVER} or {@code SENTINEL SETTLE}, which need no election. */
    COMMAND,
    /** A switchover, which needs an election and must not lose a write. */
    SWITCHOVER
  }

  /** Progress of pointing a replica at the promoted one; Sentinel's flags. */
  enum Reconf {
    NONE,
    SENT,
    IN_PROGRESS,
    DONE
  }

  final Trigger trigger;
  final long epoch;

  /** The node that an operator has asked for. */
  final Optional<NodeAddress> wanted;

  private final Map<WatchedNode, Reconf> reconfigured = new HashMap<>();
  private final Map<WatchedNode, Long> reconfSince = new HashMap<>();
  private final Map<WatchedNode, InfoReport> detached = new HashMap<>();
  private final Map<WatchedNode, Long> detachAskedAt = new HashMap<>();
  private Group.Phase phase;
  private long phaseSince;
  private long electedAt = NEVER;
  private boolean renewing;
  private WatchedNode promoted;
  private ReplicationStatus chosen;
  private Handover handover;
  private OptionalLong ticket = OptionalLong.empty();

  FailoverAttempt(Trigger trigger, long epoch, Optional<NodeAddress> wanted, long now) {
    this.trigger = trigger;
    this.epoch = epoch;
    this.wanted = wanted;
    this.phase = Group.Phase.WAIT_START;
    this.phaseSince = now;
  }

  /** Stands for the absence of a failover. */
  static FailoverAttempt none() {
    FailoverAttempt none = new FailoverAttempt(Trigger.FAILURE, -1, Optional.empty(), NEVER);
    none.phase = Group.Phase.NONE;
    return none;
  }

  boolean isForced() {
    return trigger != Trigger.FAILURE;
  }

  Group.Phase phase() {
    return phase;
  }

  long phaseSince() {
    return phaseSince;
  }

  void enter(Group.Phase next, long now) {
    phase = next;
    phaseSince = now;
  }

  long electedAt() {
    return electedAt;
  }

  void elected(long now) {
    electedAt = now;
    detached.clear();
    enter(Group.Phase.SELECT_SLAVE, now);
  }

  /** Whether the election only opens an epoch in which the same master continues. */
  boolean isRenewing() {
    return renewing;
  }

  void renewEpoch(boolean keepsMaster) {
    renewing = keepsMaster;
  }

  /** The selected node; {@code null} before the selection. */
  WatchedNode promoted() {
    return promoted;
  }

  /** What the selected node reported when it was selected. */
  ReplicationStatus chosen() {
    return chosen;
  }

  void select(WatchedNode node, GroupRecord record) {
    promoted = node;
    chosen = node.status(record);
  }

  void selectAgain(long now) {
    promoted = null;
    enter(Group.Phase.SELECT_SLAVE, now);
  }

  /**
   * Whether another monitor, which saw the old master restart, detached the selected node just
   * after its promotion. The new replication ID shows that it was a master in between.
   */
  boolean wasPromotionUndone() {
    return promoted.isDetached()
        && promoted.runId().equals(chosen.info().runId())
        && !promoted.info().data().history().equals(chosen.data().history());
  }

  /** The pause of the healthy master's writes; {@code null} if there is none. */
  Handover handover() {
    return handover;
  }

  void pause(Handover next) {
    handover = next;
  }

  void continueWithoutPause() {
    handover = null;
  }

  void answerWhenEnded(long command) {
    ticket = OptionalLong.of(command);
  }

  /** Returns the ticket of the command that awaits the end of this failover, at most once. */
  OptionalLong takeTicket() {
    OptionalLong taken = ticket;
    ticket = OptionalLong.empty();
    return taken;
  }

  Reconf reconf(WatchedNode node) {
    return reconfigured.getOrDefault(node, Reconf.NONE);
  }

  boolean isReconfiguring(WatchedNode node) {
    return reconf(node) == Reconf.SENT || reconf(node) == Reconf.IN_PROGRESS;
  }

  long reconfSince(WatchedNode node) {
    return reconfSince.get(node);
  }

  void reconfigure(WatchedNode node, Reconf state, long now) {
    reconfigured.put(node, state);
    reconfSince.put(node, now);
  }

  /** A {@code REPLICAOF} that was sent to this node may not have arrived. */
  void resendReconf(WatchedNode node) {
    if (reconf(node) == Reconf.SENT) {
      reconfigured.remove(node);
    }
  }

  /** Its INFO after it was detached, on the current connection; {@code null} if there is none. */
  InfoReport detached(WatchedNode node) {
    return detached.get(node);
  }

  long detachAskedAt(WatchedNode node) {
    return detachAskedAt.getOrDefault(node, NEVER);
  }

  void askDetach(WatchedNode node, long now) {
    detachAskedAt.put(node, now);
  }

  void wasDetached(WatchedNode node, InfoReport info) {
    detached.put(node, info);
  }

  void forgetDetached(WatchedNode node) {
    detached.remove(node);
    detachAskedAt.remove(node);
  }

  /** Commands on the broken connection may be lost. All of them can be sent again. */
  void linkLost(WatchedNode node) {
    forgetDetached(node);
    resendReconf(node);
    if (node == promoted && phase == Group.Phase.WAIT_PROMOTION) {
      phase = Group.Phase.SEND_SLAVEOF_NOONE;
    }
  }
}
