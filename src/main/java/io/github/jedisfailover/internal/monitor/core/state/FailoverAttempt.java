package io.github.jedisfailover.internal.monitor.core.state;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import io.github.jedisfailover.internal.monitor.core.decision.ReplicationStatus;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The state of one failover that this monitor leads. The end of the failover discards it. */
@NullMarked
public final class FailoverAttempt {
  /** What started the failover. */
  public enum Trigger {
    /** A quorum considers the master down. */
    FAILURE,
    /** {@code SENTINEL FAILOVER} or {@code SENTINEL SETTLE}, which need no election. */
    COMMAND,
    /** A switchover, which needs an election and must not lose a write. */
    SWITCHOVER
  }

  /** Progress of pointing a replica at the promoted one; Sentinel's flags. */
  public enum Reconf {
    NONE,
    SENT,
    IN_PROGRESS,
    DONE
  }

  public final Trigger trigger;
  public final long epoch;

  /** The node that an operator has asked for. */
  public final Optional<NodeAddress> wanted;

  private final Map<WatchedNode, Reconf> reconfigured = new HashMap<>();
  private final Map<WatchedNode, Long> reconfSince = new HashMap<>();
  private final Map<WatchedNode, InfoReport> detached = new HashMap<>();
  private final Map<WatchedNode, Long> detachAskedAt = new HashMap<>();
  private Group.Phase phase;
  private long phaseSince;
  private long electedAt = NEVER;
  private boolean renewing;
  private @Nullable WatchedNode promoted;
  private @Nullable ReplicationStatus chosen;
  private @Nullable Handover handover;
  private OptionalLong ticket = OptionalLong.empty();

  public FailoverAttempt(Trigger trigger, long epoch, Optional<NodeAddress> wanted, long now) {
    this.trigger = trigger;
    this.epoch = epoch;
    this.wanted = wanted;
    this.phase = Group.Phase.WAIT_START;
    this.phaseSince = now;
  }

  /** Returns the instance of a group in which no failover is in progress. */
  static FailoverAttempt none() {
    FailoverAttempt none = new FailoverAttempt(Trigger.FAILURE, -1, Optional.empty(), NEVER);
    none.phase = Group.Phase.NONE;
    return none;
  }

  public boolean isForced() {
    return trigger != Trigger.FAILURE;
  }

  public Group.Phase phase() {
    return phase;
  }

  public long phaseSince() {
    return phaseSince;
  }

  public void enter(Group.Phase next, long now) {
    phase = next;
    phaseSince = now;
  }

  public long electedAt() {
    return electedAt;
  }

  public void elected(long now) {
    electedAt = now;
    detached.clear();
    enter(Group.Phase.SELECT_SLAVE, now);
  }

  /** Whether the election only opens an epoch in which the same master continues. */
  public boolean isRenewing() {
    return renewing;
  }

  public void renewEpoch(boolean keepsMaster) {
    renewing = keepsMaster;
  }

  /** The selected node; {@code null} before the selection. */
  public @Nullable WatchedNode promoted() {
    return promoted;
  }

  /**
   * What the selected node reported when it was selected; {@code null} before the first selection.
   */
  public @Nullable ReplicationStatus chosen() {
    return chosen;
  }

  public void select(WatchedNode node, GroupRecord record) {
    promoted = node;
    chosen = node.status(record);
  }

  public void selectAgain(long now) {
    promoted = null;
    enter(Group.Phase.SELECT_SLAVE, now);
  }

  /**
   * Whether another monitor, which saw the old master restart, detached the selected node just
   * after its promotion. The new replication ID shows that it was a master in between.
   */
  public boolean wasPromotionUndone() {
    WatchedNode node = Objects.requireNonNull(promoted);
    ReplicationStatus selected =
        Objects.requireNonNull(chosen); // It is set together with the node.
    return node.isDetached()
        && node.runId().equals(selected.info().runId())
        && !node.info().data().history().equals(selected.data().history());
  }

  /** Whether the selected process answers. Any other process could overwrite its replicas. */
  public boolean isChosenProcessConnected() {
    WatchedNode node = Objects.requireNonNull(promoted);
    return node.link.up()
        && node.isKnownProcess()
        && node.runId().equals(Objects.requireNonNull(chosen).info().runId());
  }

  /** The pause of the healthy master's writes; {@code null} if there is none. */
  public @Nullable Handover handover() {
    return handover;
  }

  public void pause(Handover next) {
    handover = next;
  }

  public void continueWithoutPause() {
    handover = null;
  }

  public void answerWhenEnded(long command) {
    ticket = OptionalLong.of(command);
  }

  /** Returns the ticket of the command that awaits the end of this failover, at most once. */
  public OptionalLong takeTicket() {
    OptionalLong taken = ticket;
    ticket = OptionalLong.empty();
    return taken;
  }

  public Reconf reconf(WatchedNode node) {
    return reconfigured.getOrDefault(node, Reconf.NONE);
  }

  public boolean isReconfiguring(WatchedNode node) {
    return reconf(node) == Reconf.SENT || reconf(node) == Reconf.IN_PROGRESS;
  }

  public long reconfSince(WatchedNode node) {
    return Objects.requireNonNull(reconfSince.get(node));
  }

  public void reconfigure(WatchedNode node, Reconf state, long now) {
    reconfigured.put(node, state);
    reconfSince.put(node, now);
  }

  /** A {@code REPLICAOF} that was sent to this node may not have arrived. */
  public void resendReconf(@Nullable WatchedNode node) {
    if (node != null && reconf(node) == Reconf.SENT) {
      reconfigured.remove(node);
    }
  }

  /**
   * The node's INFO after it was detached, on the current connection; {@code null} if there is
   * none.
   */
  public @Nullable InfoReport detached(WatchedNode node) {
    return detached.get(node);
  }

  public long detachAskedAt(WatchedNode node) {
    return detachAskedAt.getOrDefault(node, NEVER);
  }

  public void askDetach(WatchedNode node, long now) {
    detachAskedAt.put(node, now);
  }

  public void wasDetached(WatchedNode node, InfoReport info) {
    detached.put(node, info);
  }

  public void forgetDetached(WatchedNode node) {
    detached.remove(node);
    detachAskedAt.remove(node);
  }

  /** Commands on the broken connection may be lost. All of them can be sent again. */
  public void linkLost(WatchedNode node) {
    forgetDetached(node);
    resendReconf(node);
    if (node == promoted && phase == Group.Phase.WAIT_PROMOTION) {
      phase = Group.Phase.SEND_SLAVEOF_NOONE;
    }
  }
}
