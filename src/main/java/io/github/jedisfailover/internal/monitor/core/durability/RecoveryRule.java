package io.github.jedisfailover.internal.monitor.core.durability;

import io.github.jedisfailover.internal.monitor.core.decision.MasterTable;
import io.github.jedisfailover.internal.monitor.core.decision.RecoveryTable;
import io.github.jedisfailover.internal.monitor.core.decision.ReplicationStatus;
import io.github.jedisfailover.internal.monitor.core.durability.QuorumPromotionRule.Reports;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.safety.MasterRule;
import io.github.jedisfailover.internal.monitor.core.safety.ReplicaRule;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Ends the wait of {@link QuorumPromotionRule} once the master and all replicas that may have
 * acknowledged writes answer. No further data can appear then, so {@link RecoveryTable} chooses the
 * master. The rule does not apply with {@code whenUncertain: strict}.
 */
@NullMarked
public final class RecoveryRule {
  /** The time that {@link QuorumPromotionRule} has to find a replica or to reinstate the master. */
  private static final long PROOF_WAIT_MILLIS = Times.INFO_PERIOD_IN_TROUBLE;

  private final CoreState s;
  private final MasterRule masters;
  private final QuorumPromotionRule promotion;

  public RecoveryRule(CoreState state, MasterRule masters, QuorumPromotionRule promotion) {
    this.s = state;
    this.masters = masters;
    this.promotion = promotion;
  }

  /** Returns the next master, which may be the recorded one; empty while the group must wait. */
  public Optional<WatchedNode> choose(Group g) {
    if (g.settings.isStrict()
        || s.now - g.failover().phaseSince() < PROOF_WAIT_MILLIS
        || !promotion.hasMajorityReported(g)
        || g.record().accepts(g.master().runId()) && promotion.mayBeReinstatedWithLeases(g)) {
      return Optional.empty();
    }
    Reports reports = promotion.reports(g);
    MasterTable table = masters.tableAfterMove(g);
    // Just after a promotion, the earlier writes are on nodes that are not attached yet.
    boolean complete =
        reports.attached().size() >= g.provenCopies() || table.absent() == MasterTable.Absent.NONE;
    if (!complete
        || !reports.attached().stream()
            .allMatch(a -> hasAnswered(g, table, a) || isReplaced(g, table, a))) {
      return Optional.empty();
    }
    List<WatchedNode> survivors =
        table.members().stream()
            .map(member -> g.node(member.address()))
            .filter(r -> hasSurvived(g, table, r, reports))
            .toList();
    ReplicationStatus survivor =
        QuorumPromotionRule.best(g, survivors, reports.replicationId())
            .map(r -> status(g, table, r, reports))
            .filter(any -> !hasCopiedAppendOnlyFile(g, table, reports))
            .orElse(null);
    boolean restarted =
        reports.attached().stream()
            .anyMatch(a -> g.seeds.isFormer(a) || hasRestarted(g, a, reports));
    return new RecoveryTable(table, survivor, restarted, g.masterOffset.of(g.record()))
        .choose()
        .map(node -> g.node(node.address()))
        .filter(node -> node == g.master() || QuorumPromotionRule.isDetachedProcess(g, node));
  }

  /** Whether the table shows the final data of this replica, at its current address. */
  private boolean hasAnswered(Group g, MasterTable table, NodeAddress attached) {
    WatchedNode r = current(g, attached);
    if (r == null || r == g.master()) {
      return r != null;
    }
    boolean shown =
        table.master() != null && table.master().address().equals(r.address())
            || table.members().stream().anyMatch(m -> m.address().equals(r.address()));
    boolean foreign = r.hasFreshInfo() && !ReplicaRule.whyLeftAlone(s, g, r).isEmpty();
    return QuorumPromotionRule.isDetachedProcess(g, r) && r.isDetached() && (shown || foreign);
  }

  /**
   * Whether no configured node has this address any more, and all configured nodes answer. A
   * monitor that has not seen the move cannot tell which of them has the replica's disk.
   */
  private boolean isReplaced(Group g, MasterTable table, NodeAddress attached) {
    return g.seeds.isFormer(attached)
        && g.seeds.addresses().stream().allMatch(seed -> hasAnswered(g, table, seed));
  }

  private WatchedNode current(Group g, NodeAddress attached) {
    Optional<NodeAddress> moved =
        g.seeds.destinationOf(attached).or(() -> g.seeds.successorOf(attached));
    return g.node(g.known(s.names, moved.orElse(attached)));
  }

  /** Whether the process has had the group's data since before the failure, and still has them. */
  private static boolean hasSurvived(Group g, MasterTable table, WatchedNode r, Reports reports) {
    InfoReport info = r.info();
    ReplicationStatus master = table.master();
    // A promotion that was undone has cleared the node's signs of an earlier link.
    ReplicationStatus chosen = g.failover().chosen();
    boolean replicated =
        chosen != null && chosen.info().runId().equals(r.runId())
            || reports.caughtUp().contains(r.runId())
            || g.record().has(r.runId(), GroupRecord.Role.REPLICA)
            || info.linkDownSeconds() >= 0;
    boolean copiedRestartedMaster =
        master != null
            && master.isMaster()
            && !info.data().history().equals(reports.replicationId())
            && info.data().sameHistory(master.data());
    // A former master lacks all later writes, but the master's snapshot may be older still.
    boolean former =
        g.record().has(r.runId(), GroupRecord.Role.FORMER)
            && master != null
            && !master.data().startup().appendOnly();
    // Another member's former replication ID shows that this node's ID belongs to the group.
    boolean continued = table.members().stream().anyMatch(m -> m.data().continues(info.data()));
    return (replicated || former)
        && !copiedRestartedMaster
        && QuorumPromotionRule.isDetachedProcess(g, r)
        && (continued || !QuorumPromotionRule.wasOverwritten(g, r, reports.replicationId()))
        && !status(g, table, r, reports).isBlank();
  }

  /**
   * A replica without keys looks blank if it has not joined the new master yet. Its replication ID
   * shows that the application has deleted them, if the master's ID descends from it. It stays
   * blank if another node may have writes of a later master.
   */
  private static ReplicationStatus status(
      Group g, MasterTable table, WatchedNode r, Reports reports) {
    ReplicationStatus status = r.status(table.record());
    boolean inherited =
        status.isBlank()
            && reports.caughtUp().contains(r.runId())
            && g.lineage.ancestors(reports.replicationId()).contains(status.data().history())
            && Stream.concat(Stream.ofNullable(table.master()), table.members().stream())
                .allMatch(node -> node.isBlank() || endsBy(g, node, status.data().history()));
    return inherited ? status.underItsOwnId() : status;
  }

  /** Whether the node's data are known to be from this replication ID or an earlier one. */
  private static boolean endsBy(Group g, ReplicationStatus node, String replicationId) {
    // A master that has loaded a snapshot shows the snapshot's ID as its former one.
    String id = node.isMaster() ? node.data().former() : node.data().history();
    return !node.hasRecordedId()
        && (id.equals(replicationId) || g.lineage.ancestors(replicationId).contains(id));
  }

  /**
   * Whether the master has returned so soon that a running replica has copied it. That suggests the
   * crash of a process, after which its append-only file is complete. The survivor may lack what
   * only the other replica has acknowledged, so it gets no preference.
   */
  private static boolean hasCopiedAppendOnlyFile(Group g, MasterTable table, Reports reports) {
    ReplicationStatus master = table.master();
    return master != null
        && master.isMaster()
        && !master.isBlank()
        && master.data().startup().appendOnly()
        && g.replicas.values().stream()
            .filter(r -> reports.caughtUp().contains(r.runId()))
            .filter(r -> QuorumPromotionRule.isDetachedProcess(g, r))
            .anyMatch(r -> QuorumPromotionRule.wasOverwritten(g, r, reports.replicationId()));
  }

  private boolean hasRestarted(Group g, NodeAddress attached, Reports reports) {
    WatchedNode r = current(g, attached);
    GroupRecord.Member recorded = g.record().members().get(attached);
    return !reports.caughtUp().contains(r.runId())
        && (r.process().restarted || recorded != null && !recorded.runId().equals(r.runId()));
  }

  /** Logs the choice. */
  public void warn(Group g, WatchedNode chosen) {
    String text =
        "No node is known to have all acknowledged writes, and all nodes that may have them answer. Choosing %s, which has the best data. Acknowledged writes may be lost";
    s.logWarning(g, text.formatted(chosen.address()));
  }
}
