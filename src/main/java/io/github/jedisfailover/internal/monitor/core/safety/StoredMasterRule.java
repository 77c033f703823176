package io.github.jedisfailover.internal.monitor.core.safety;

import io.github.jedisfailover.internal.monitor.core.decision.MasterTable;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.MasterTerm;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Holds clients until the master that this monitor named at startup is confirmed. Other monitors
 * may have replaced a stored master while this one was stopped. A majority of the monitors confirms
 * it or, if they cannot be reached, the absence of a rival among the nodes.
 */
@NullMarked
public final class StoredMasterRule {
  private final CoreState s;

  public StoredMasterRule(CoreState state) {
    this.s = state;
  }

  /** Called after each input that concerns the group. */
  public void afterInput(Group g) {
    MasterTerm term = g.term();
    if (term.isConfirmed() || g.master().info() == null || !g.master().reportsMaster()) {
      return;
    }
    long waited = s.now - term.unconfirmedSince();
    boolean answered =
        waited >= MasterTable.MEMBER_WAIT_MILLIS
            || g.replicas.values().stream().allMatch(r -> r.info() != null || !r.link.isExpected());
    boolean superseded = term.decision().row() == MasterTable.Row.PROMOTED_ELSEWHERE;
    boolean byNodes =
        term.wasGuessed() ? waited >= Times.HELLO_DELAY_BOUND : rivals(s, g).isEmpty();
    if (answered && !superseded && (byNodes || byVoters(g))) {
      term.confirm();
    }
  }

  private boolean byVoters(Group g) {
    long agreeing =
        g.opinions.values().stream()
            .filter(o -> o.direct != null && o.direct.configEpoch() <= g.configEpoch())
            .filter(o -> g.isMaster(s.names, o.direct.master()))
            .count();
    return !s.elected && 1 + agreeing >= s.majority(g);
  }

  /** The members that may have been elected master in a later epoch. */
  public static List<NodeAddress> rivals(CoreState s, Group g) {
    return g.replicas.values().stream()
        .filter(r -> r.member() && r.info() != null && r.reportsMaster() && isRival(s, g, r))
        .map(WatchedNode::address)
        .toList();
  }

  private static boolean isRival(CoreState s, Group g, WatchedNode r) {
    return g.record().has(r.runId(), GroupRecord.Role.REPLICA)
        || g.replicas.values().stream().anyMatch(o -> o.follows(r.address()))
            && !(s.elected && hasOutdatedRole(g, r))
        || r.status(g.record()).isAheadOf(g.master().status(g.record()));
  }

  /**
   * Whether a configured node has started as a master with nothing that the accepted, running
   * master lacks. A leader that had promoted this process would have left a later record in its
   * register. An append-only file proves nothing, because it has no replication ID.
   */
  private static boolean hasOutdatedRole(Group g, WatchedNode r) {
    if (!g.isMasterInUse() || !g.seeds.contains(r.address()) || r.loads()) {
      return false;
    }
    InfoReport.Data own = r.info().data();
    InfoReport.Data master = g.master().info().data();
    boolean earlier =
        own.continues(master) && own.formerUntil() <= master.offset()
            || !own.former().isEmpty()
                && own.former().equals(master.former())
                && own.formerUntil() <= master.formerUntil();
    return earlier || own.empty() && r.status(g.record()).isBlank();
  }
}
