package io.github.jedisfailover.internal.monitor.core.decision;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.topology.NodeAddress;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One INFO reply of a node, interpreted with the group's record. It defines the terms of the
 * decision tables: blank, ahead and in sync.
 *
 * <p>Only the presence of keys is read. Key counts and key names say nothing about which node is
 * newer, because applications delete, expire and evict keys.
 *
 * @param upstream the node that it is configured to replicate from; {@code null} for a master
 * @param obeys whether it would execute {@code REPLICAOF}
 * @param takesWrites {@code false} if it rejects writes because it cannot save
 * @param verdict {@code null} if the monitor has none
 */
@NullMarked
public record ReplicationStatus(
    NodeAddress address,
    InfoReport info,
    @Nullable NodeAddress upstream,
    boolean obeys,
    boolean takesWrites,
    GroupRecord record,
    @Nullable AvoidReason verdict) {
  /** The {@code slave_repl_offset} of a replica that has no position to resume from. */
  private static final long NO_OFFSET = 1;

  /** How long before the master was known to be gone a replica in sync may have lost its link. */
  private static final long LINK_TOLERANCE_MILLIS = 2_000;

  /** A node without a verdict. */
  public ReplicationStatus(
      NodeAddress address,
      InfoReport info,
      @Nullable NodeAddress upstream,
      boolean obeys,
      boolean takesWrites,
      GroupRecord record) {
    this(address, info, upstream, obeys, takesWrites, record, null);
  }

  /** The same status with the verdict of these signs, if there is one. */
  public ReplicationStatus with(@Nullable ReplicaSigns signs) {
    AvoidReason reason = signs == null ? null : signs.verdict().orElse(null);
    return reason == null
        ? this
        : new ReplicationStatus(address, info, upstream, obeys, takesWrites, record, reason);
  }

  /** The same status as if the record still had this node's replication ID. */
  public ReplicationStatus underItsOwnId() {
    GroupRecord earlier = record.withMasterData(data().history(), record.durable());
    return new ReplicationStatus(address, info, upstream, obeys, takesWrites, earlier, verdict);
  }

  boolean isDiverged() {
    return verdict == AvoidReason.DIVERGED;
  }

  public InfoReport.Data data() {
    return info.data();
  }

  public boolean isMaster() {
    return info.master();
  }

  boolean isAccepted() {
    return record.accepts(info.runId());
  }

  boolean isDetached() {
    return CoreAction.Detach.NOBODY.equals(upstream);
  }

  /**
   * Whether this replica of the accepted master was a master itself when it was detached. A
   * promotion starts a new replication ID, and makes the node forget that it ever had a link.
   */
  public boolean wasDetachedAfterPromotion() {
    return isDetached()
        && record.has(info.runId(), GroupRecord.Role.REPLICA)
        && hasRecordedId()
        && !isOnRecordedId()
        && info.linkDownSeconds() < 0;
  }

  boolean isLinkedTo(ReplicationStatus other) {
    return info.linkUp() && other.address.equals(upstream);
  }

  public boolean isStale() {
    return !isMaster() && record.member(info.runId()).filter(GroupRecord.Member::stale).isPresent();
  }

  /** Whether its replication ID is the recorded one, or directly succeeds it. */
  public boolean hasRecordedId() {
    String id = record.replicationId();
    return !id.isEmpty() && (id.equals(data().history()) || id.equals(data().former()));
  }

  private boolean isOnRecordedId() {
    return !data().history().isEmpty() && data().history().equals(record.replicationId());
  }

  /** Whether it holds only what it loaded at startup and what clients wrote to it directly. */
  private boolean isUnsynced() {
    boolean neverLinked = isMaster() || info.linkDownSeconds() < 0;
    return neverLinked
        && !isAccepted()
        && !record.has(info.runId(), GroupRecord.Role.REPLICA)
        && !record.has(info.runId(), GroupRecord.Role.FORMER);
  }

  /**
   * Whether it started without data and has not received the group's data since, or lost them in a
   * full resynchronization. A node whose keys the application has deleted is not blank.
   */
  public boolean isBlank() {
    if (isUnsynced()) {
      return startedEmpty();
    }
    boolean wasLinked = isMaster() || info.linkDownSeconds() >= 0;
    boolean otherId = wasLinked && !record.replicationId().isEmpty() && !hasRecordedId();
    boolean noOffset = !isMaster() && info.offset() == NO_OFFSET;
    return data().empty() && !isAccepted() && (otherId || noOffset);
  }

  private boolean startedEmpty() {
    InfoReport.Startup startup = data().startup();
    if (startup.appendOnly()) {
      return data().empty() && startup.loaded() <= 0;
    }
    boolean loadedId = (isMaster() ? data().formerUntil() : info.offset()) > NO_OFFSET;
    return !loadedId && (startup.loaded() < 0 ? data().empty() : startup.loaded() == 0);
  }

  /** Whether this node provably has writes that the other one lacks, or is its source. */
  public boolean isAheadOf(ReplicationStatus other) {
    if (other.isLinkedTo(this)) {
      return true;
    }
    boolean syncedFromOther = other.isMaster() && data().sameHistory(other.data());
    // Without persistence, a snapshot is what some earlier full resynchronization left behind.
    boolean leftOver = isUnsynced() && !record.durable() && !data().startup().appendOnly();
    if (syncedFromOther || isBlank() || leftOver) {
      return false;
    }
    boolean hasRecorded = isOnRecordedId();
    boolean otherIsSuperseded =
        record.has(other.info.runId(), GroupRecord.Role.FORMER) && !other.hasRecordedId();
    if (other.isBlank() || hasRecorded && otherIsSuperseded) {
      return true;
    }
    String theirs = other.positionId();
    boolean comparable =
        theirs.equals(positionId()) || hasRecorded && theirs.equals(data().former());
    return !theirs.isEmpty() && comparable && position() > other.position();
  }

  /** Whether it has restarted as a replica from a snapshot with the recorded replication ID. */
  boolean holdsRecordedSnapshot() {
    return !isMaster() && isUnsynced() && isOnRecordedId() && !isBlank();
  }

  /**
   * Whether its data are older than the other node's snapshot with the recorded replication ID.
   *
   * <p>Another ID alone does not show that. A replica also loses the recorded ID if it loads an
   * append-only file, or restarts as a master twice (once on Redis 6.2). A node that has replicated
   * from the accepted master is therefore judged by its offset, if it has kept one. The record has
   * no entry for a node that has moved.
   */
  boolean predates(ReplicationStatus snapshot) {
    if (hasRecordedId() || isBlank()) {
      return false;
    }
    GroupRecord.Member member = record.members().get(address);
    if (member != null && member.role() != GroupRecord.Role.REPLICA) {
      return true;
    }
    InfoReport.Startup startup = data().startup();
    boolean lostOffset = startup.appendOnly() || isMaster() && startup.loaded() < 0;
    return !lostOffset && (member == null || position() < snapshot.position());
  }

  /**
   * A master that restarted from a snapshot, or was promoted, counts where it branched off. That
   * also holds after a monitor has detached it.
   */
  private boolean hasBranched() {
    boolean wasMaster = isDetached() && info.linkDownSeconds() < 0 && hasRecordedId();
    return (isMaster() || wasMaster) && !data().former().isEmpty() && !isOnRecordedId();
  }

  private String positionId() {
    return hasBranched() ? data().former() : data().history();
  }

  private long position() {
    return hasBranched() ? data().formerUntil() : data().offset();
  }

  /**
   * Whether it replicated from the accepted master until that process ended.
   *
   * @param goneMillis how long the master is known to be gone
   * @param masterOffset an offset that the master had reached at least a second earlier; 0 if none
   *     was seen
   */
  boolean isInSync(long goneMillis, long masterOffset) {
    long linkDown = info.linkDownSeconds() * 1_000;
    return !isMaster()
        && !isBlank()
        && isOnRecordedId()
        && linkDown >= 0
        && linkDown <= goneMillis + LINK_TOLERANCE_MILLIS
        && data().offset() >= masterOffset;
  }
}
