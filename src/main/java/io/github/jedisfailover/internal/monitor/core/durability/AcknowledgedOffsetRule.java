package io.github.jedisfailover.internal.monitor.core.durability;

import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.ReplIdHistory;
import io.github.jedisfailover.internal.monitor.core.state.SyncReplicaSet.Sighting;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the highest offset that a replica can have acknowledged although it has not caught up. A
 * failover does not wait for that replica if another one has reached this offset.
 */
@NullMarked
final class AcknowledgedOffsetRule {
  /** The replica may have acknowledged any write. */
  static final long UNBOUNDED = Long.MAX_VALUE;

  /** The replica has acknowledged no write of this master. Every position covers this value. */
  private static final long NOTHING = ReplIdHistory.UNKNOWN;

  private AcknowledgedOffsetRule() {}

  /**
   * The limit for the replica's current process and for all earlier ones at its address.
   *
   * @param info the replica's latest INFO
   * @param replicationId that of the master
   */
  static long limit(CoreState s, Group g, WatchedNode r, InfoReport info, String replicationId) {
    if (replicationId.isEmpty() || info.data().history().isEmpty() || info.data().loading()) {
      return UNBOUNDED;
    }
    long own = g.lineage.position(info.data(), replicationId);
    if (own != ReplIdHistory.UNKNOWN) {
      return Math.max(own, ofEarlierProcesses(g, r, replicationId));
    }
    Sighting seen = g.attachments().sightings.get(r.address());
    // Another voter's REPLICAOF could otherwise arrive after the replica was detached.
    if (seen == null || !seen.matches(info) || !seen.attached && !s.elected) {
      return UNBOUNDED;
    }
    // A replica takes over the master's replication ID before it acknowledges anything.
    if (g.lineage.ancestors(replicationId).contains(info.data().history())) {
      return ofEarlierProcesses(g, r, replicationId);
    }
    return hasHadNoLink(info) && isOnlyProcess(g, r)
        ? offset(seen.masterPosition, replicationId)
        : UNBOUNDED;
  }

  /** Whether the replica has all that earlier processes at its address can have acknowledged. */
  static boolean hasEarlierWrites(Group g, WatchedNode r, InfoReport info, String replicationId) {
    return g.lineage.position(info.data(), replicationId)
        >= offset(r.progress().masterPosition(), replicationId);
  }

  /**
   * In Redis' replication.c, the loss of a master link sets {@code repl_down_since}, and only
   * another link or a promotion clears it. A promotion also draws a new replication ID. A process
   * that reports no down time and the same ID as at its sighting has therefore had no link since.
   */
  private static boolean hasHadNoLink(InfoReport info) {
    return info.linkDownSeconds() < 0;
  }

  private static long ofEarlierProcesses(Group g, WatchedNode r, String replicationId) {
    GroupRecord.Member former = new GroupRecord.Member(r.runId(), GroupRecord.Role.FORMER, false);
    if (former.equals(g.record().members().get(r.address()))) {
      return NOTHING; // This process has run since before the promotion.
    }
    return isOnlyProcess(g, r) ? offset(r.progress().masterPosition(), replicationId) : UNBOUNDED;
  }

  /**
   * An earlier process may still run and acknowledge writes if its host name has moved. A monitor
   * that watches a node by its name sees no move, so {@code strict} does not rely on that.
   */
  private static boolean isOnlyProcess(Group g, WatchedNode r) {
    return r.runId().equals(g.attachments().firstAttached.get(r.address()))
        || !g.settings.isStrict() && g.seeds.moves().isEmpty();
  }

  private static long offset(@Nullable Data position, String replicationId) {
    return position != null && position.history().equals(replicationId)
        ? position.offset()
        : UNBOUNDED;
  }
}
