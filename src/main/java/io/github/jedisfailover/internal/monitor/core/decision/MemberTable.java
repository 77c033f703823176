package io.github.jedisfailover.internal.monitor.core.decision;

import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a member may be made a replica of the accepted master, which overwrites its data.
 * Pure. The first matching row wins.
 *
 * <p>A member belongs to the group unless its INFO shows otherwise. No evidence can prove the
 * opposite: a node that restarts from an append-only file has a new run id and a new replication
 * ID, and may have no key in common with the master.
 */
@NullMarked
public enum MemberTable {
  /** Row 0: it is the master itself, under another address. */
  SAME_SERVER(""),
  /** Row A: it is configured to replicate from the master. */
  REPLICA(""),
  /** Row B: it has no keys, or a run id or replication ID of the group. */
  KNOWN(""),
  /** Row C: it replicates, or did until its link broke, with servers outside the group. */
  OTHER_GROUP("it replicates from or to a server outside the group"),
  /** Row D: it is a master that started empty and has keys now. */
  WRITTEN_BY_OTHERS("it started empty, and other clients have written to it"),
  /** Row E: nothing shows that it is foreign. */
  PRESUMED_OURS("");

  /** Why the node is left alone; empty if it is not. */
  public final String reason;

  MemberTable(String reason) {
    this.reason = reason;
  }

  public boolean isForeign() {
    return !reason.isEmpty();
  }

  /**
   * @param master {@code null} if it has not answered
   * @param isMember whether an address is that of the master or of a member
   */
  public static MemberTable decide(
      ReplicationStatus node,
      @Nullable ReplicationStatus master,
      Predicate<@Nullable NodeAddress> isMember) {
    InfoReport info = node.info();
    if (master != null && !info.runId().isEmpty() && info.runId().equals(master.info().runId())) {
      return SAME_SERVER;
    }
    if (master != null && master.address().equals(node.upstream())) {
      return REPLICA;
    }
    boolean recorded = node.record().member(info.runId()).isPresent() || node.hasRecordedId();
    if (node.data().empty() || recorded || master != null && sharesId(node.data(), master.data())) {
      return KNOWN;
    }
    // A link that was never up is what an outdated replicaof line of a restarted member shows.
    boolean wasLinked = !node.isMaster() && (info.linkDownSeconds() >= 0 || info.syncing());
    boolean fromOutside = wasLinked && !node.isDetached() && !isMember.test(node.upstream());
    if (fromOutside || !info.replicas().isEmpty() && info.replicas().stream().noneMatch(isMember)) {
      return OTHER_GROUP;
    }
    return node.isMaster() && node.isBlank() ? WRITTEN_BY_OTHERS : PRESUMED_OURS;
  }

  private static boolean sharesId(InfoReport.Data a, InfoReport.Data b) {
    boolean sameOrigin = !a.former().isEmpty() && a.former().equals(b.former());
    return a.sameHistory(b) || a.continues(b) || b.continues(a) || sameOrigin;
  }
}
