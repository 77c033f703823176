package io.github.jedisfailover.internal.monitor.core.safety;

import io.github.jedisfailover.internal.monitor.core.decision.MasterTable;
import io.github.jedisfailover.internal.monitor.core.decision.ReplicationStatus;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.MasterTerm;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Treats a master whose host name has moved as a master that has restarted. The rows for a restart
 * judge the process at the new address. Their result takes an election and a new epoch, because
 * clients, leases and monitors with other DNS answers know the master by its address.
 */
@NullMarked
final class MovedMasterRule {
  /** Twice the time for which a JVM caches a failed lookup by default. */
  private static final long RETURN_MILLIS = 20_000;

  private final CoreState s;

  MovedMasterRule(CoreState state) {
    this.s = state;
  }

  /** The node at the new address of the master's name, unless it is known to be another node. */
  private Optional<WatchedNode> destination(Group g) {
    WatchedNode m = g.master();
    return g.seeds
        .destinationOf(m.address())
        .filter(any -> s.departures.emptyMaster() && !g.record().runId().isEmpty() && isLost(g))
        .filter(address -> !isUnnamedMember(g, address))
        .map(address -> g.node(g.known(s.names, address)))
        .filter(n -> n != m && !n.process().isOtherNode() && !n.sDown() && n.link.isExpected())
        .filter(n -> !n.isKnownProcess() || g.record().member(n.runId()).isEmpty());
  }

  /**
   * A name for several servers moves to a member that has no name of its own. With {@code copies},
   * a recovery waits for the master, which can also have received the address of a removed member.
   * The run ID therefore decides at an address that acknowledges no writes.
   */
  private boolean isUnnamedMember(Group g, NodeAddress address) {
    WatchedNode n = g.node(g.known(s.names, address));
    boolean unattached = g.countsCopies() && !g.attachments().nodes.contains(address);
    return g.record().members().containsKey(address)
        && !g.seeds.bound().containsValue(address)
        && !(unattached && n != null && n.isKnownProcess());
  }

  /** Whether neither this monitor nor a replica is in contact with the accepted process. */
  private boolean isLost(Group g) {
    boolean linked =
        g.linkedReplicas()
            .anyMatch(r -> r.info().data().history().equals(g.record().replicationId()));
    return g.hasForeignMaster() || g.master().isAbsent(s.now) && !answers(g) && !linked;
  }

  private boolean answers(Group g) {
    WatchedNode m = g.master();
    return m.hasFreshInfo()
        && !g.hasForeignMaster()
        && !g.term().isSilent()
        && m.link.silence(s.now) <= Times.INFO_PERIOD_IN_TROUBLE;
  }

  private Optional<WatchedNode> successor(Group g) {
    return destination(g)
        .filter(
            n -> n.member() && n.isKnownProcess() && ReplicaRule.whyLeftAlone(s, g, n).isEmpty());
  }

  /** Returns whether another process or role has appeared under the master's name. */
  boolean observe(Group g) {
    WatchedNode m = g.master();
    MasterTerm term = g.term();
    if (g.promotionSeen()) {
      return false;
    }
    Optional<WatchedNode> next = successor(g);
    // A leader of node election waits for the leases. A voter's lease lasts for all of downAfter.
    boolean ended = s.elected || m.link.host.wasClosed() || term.isSilent() || g.hasForeignMaster();

    term.markMoved(!answers(g) && (term.hasMoved() || next.isPresent() && ended));
    return next.isPresent() && term.noteSuccessor(next.get().info());
  }

  /**
   * @param table for the master's previous address
   */
  MasterTable.Decision decide(Group g, MasterTable table) {
    Optional<WatchedNode> next = successor(g);
    if (next.isEmpty()) {
      boolean awaited = destination(g).filter(n -> !n.isKnownProcess()).isPresent();
      return awaited || mayReturnSoon(g, table)
          ? MasterTable.Decision.of(MasterTable.Row.UNDECIDED)
          : table.decide();
    }
    MasterTable.Decision decision = afterRestart(g, table, next.get()).decide();
    if (!g.term().hasMoved()) {
      return new MasterTable.Decision(
          MasterTable.Row.UNDECIDED, Optional.empty(), decision.detach());
    } else if (decision.row().accepts()) {
      return new MasterTable.Decision(
          MasterTable.Row.MOVED, next.map(WatchedNode::address), List.of());
    }
    // A successor that loads its data does not delay a failover that would lose nothing.
    boolean overdue =
        decision.row() == MasterTable.Row.UNDECIDED
            && table.reachability().changedMillis() >= MasterTable.MEMBER_WAIT_MILLIS;
    return overdue && table.hasReplacementInSync() ? table.decide() : decision;
  }

  /** The nodes have exchanged addresses, and only the master may have the latest data. */
  private boolean mayReturnSoon(Group g, MasterTable table) {
    return g.hasForeignMaster()
        && (g.seeds.hasUnresolvedName(g.master().address()) || isReconnecting(g))
        && !table.copies()
        && table.reachability().changedMillis() < RETURN_MILLIS
        && !table.hasReplacementInSync();
  }

  /** Whether the connection to the master's new address was lost before it could be examined. */
  private boolean isReconnecting(Group g) {
    return g.seeds
        .destinationOf(g.master().address())
        .map(address -> g.node(g.known(s.names, address)))
        .filter(n -> !n.link.isExpected() && !n.sDown())
        .isPresent();
  }

  /** The table for the process that runs under the master's name. */
  MasterTable current(Group g, MasterTable table) {
    return successor(g)
        .filter(any -> g.term().hasMoved())
        .map(next -> afterRestart(g, table, next))
        .orElse(table);
  }

  private MasterTable afterRestart(Group g, MasterTable table, WatchedNode next) {
    WatchedNode old = g.master();
    List<ReplicationStatus> members = new ArrayList<>(table.members());
    members.removeIf(member -> member.address().equals(next.address()));
    MasterTable.Reachability before = table.reachability();
    return new MasterTable(
        table.record(),
        table.settings(),
        table.departures(),
        table.copies(),
        table.paused(),
        next.status(table.record()),
        before.atNewAddress(
            next.hasFreshInfo(), Math.max(before.goneMillis(), old.link.silence(s.now))),
        members,
        table.absent());
  }
}
