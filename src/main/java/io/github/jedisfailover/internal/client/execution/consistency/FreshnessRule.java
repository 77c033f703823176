package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.client.execution.offsets.WitnessGroup;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a node has every write that was acknowledged before a read began. All reports
 * must answer queries that were sent after that time. Pure.
 *
 * <p>There are two proofs. A {@linkplain WitnessGroup#quorum quorum} of the members includes one
 * that has each write, so a node that has reached all their offsets has it too. The master has each
 * write unless it has been replaced. The members that acknowledge the writes of a later master
 * report its replication ID, so enough others rule that out.
 *
 * @param reports by node, including the one that serves the read
 * @param absent whether a member that has not reported is stopped, or out of this client's reach
 */
@NullMarked
record FreshnessRule(
    WitnessGroup group, Map<NodeAddress, Report> reports, Predicate<NodeAddress> absent) {

  /**
   * A node's reply.
   *
   * @param counts whether the process has caught up since it started
   */
  record Report(Progress progress, boolean counts) {}

  enum Verdict {
    /** The node has everything that the master had. */
    HAS_ALL,
    /** The node has every acknowledged write, and is not behind any replica that has reported. */
    HAS_ACKNOWLEDGED,
    /** Another node is ahead, so the same reports can serve a later attempt. */
    BEHIND,
    UNPROVEN;

    boolean isFresh() {
      return this == HAS_ALL || this == HAS_ACKNOWLEDGED;
    }
  }

  /**
   * @param own the report that has preceded the read
   */
  Verdict ofMaster(Progress own) {
    return isCurrentMaster(own) ? Verdict.HAS_ALL : Verdict.UNPROVEN;
  }

  /**
   * @param own the report that has preceded the read
   * @param quorum how many members that count it must have reached
   */
  Verdict ofReplica(Progress own, int quorum) {
    if (!own.hasPosition()) {
      return Verdict.UNPROVEN;
    }
    Report master = group.master() == null ? null : reports.get(group.master());
    boolean current = master != null && isCurrentMaster(master.progress());
    if (master != null && current && own.contains(master.progress().position())) {
      return Verdict.HAS_ALL;
    }
    int reached = 0;
    for (Map.Entry<NodeAddress, Report> node : reports.entrySet()) {
      Report report = node.getValue();
      if (node.getKey().equals(group.master()) || !report.progress().hasPosition()) {
        continue;
      }
      if (own.contains(report.progress().position())) {
        reached += report.counts() && group.members().contains(node.getKey()) ? 1 : 0;
      } else if (report.progress().contains(own.position())) {
        return Verdict.BEHIND;
      }
    }
    if (reached >= quorum) {
      return Verdict.HAS_ACKNOWLEDGED;
    }
    return current ? Verdict.BEHIND : Verdict.UNPROVEN;
  }

  private boolean isCurrentMaster(Progress master) {
    int witnesses = 0;
    boolean othersAbsent = true;
    for (NodeAddress member : group.members()) {
      Report report = reports.get(member);
      if (report == null) {
        othersAbsent = othersAbsent && absent.test(member);
      } else if (follows(report.progress(), master)) {
        witnesses++;
      } else {
        othersAbsent &= hasNoData(report, master);
      }
    }
    return master.kind() == Progress.Kind.MASTER
        && (witnesses >= group.masterWitnesses() || othersAbsent);
  }

  /** The member may have reported later than the master, and may not have joined it yet. */
  private static boolean follows(Progress member, Progress master) {
    return member.hasPosition()
        && (member.position().history().equals(master.position().history())
            || master.contains(member.position()));
  }

  /** Whether the member synchronizes, or has restarted and does not continue the master's data. */
  private static boolean hasNoData(Report member, Progress master) {
    return !member.progress().hasPosition()
        || !member.counts() && !member.progress().former().equals(master.position().history());
  }
}
