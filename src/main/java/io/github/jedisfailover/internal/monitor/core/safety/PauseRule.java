package io.github.jedisfailover.internal.monitor.core.safety;

import io.github.jedisfailover.internal.monitor.core.decision.MasterTable;
import io.github.jedisfailover.internal.monitor.core.decision.MasterTable.Decision;
import io.github.jedisfailover.internal.monitor.core.decision.MasterTable.Row;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Adapts the decisions of {@link MasterTable} to a pause. The table expects that a promotion
 * follows at once, while in a pause the replicas must stay protected for any length of time.
 */
@NullMarked
public final class PauseRule {
  private PauseRule() {}

  /**
   * Whether an election may start in a pause. It may reinstate the master, or adopt a node that was
   * promoted already.
   *
   * <p>With {@code copies}, a restarted master may lack acknowledged writes. Where a group without
   * {@code copies} would continue with that master, the node that has those writes replaces it.
   * With {@code whenUncertain: strict}, writes wait for the end of the pause instead.
   */
  public static boolean allowsElection(Group g, Decision decision, Supplier<MasterTable> table) {
    if (decision.node().map(g::node).filter(n -> wasPromoted(g, n)).isPresent()) {
      return true;
    }
    return g.countsCopies()
        ? !g.settings.isStrict() && keepsMaster(g, table.get().withoutCopies().decide())
        : keepsMaster(g, decision);
  }

  private static boolean wasPromoted(Group g, WatchedNode n) {
    return g.record().has(n.runId(), GroupRecord.Role.REPLICA)
        && (n.reportsMaster() || n.status(g.record()).wasDetachedAfterPromotion());
  }

  private static boolean keepsMaster(Group g, Decision decision) {
    Optional<NodeAddress> node = decision.node();
    return decision.row().accepts()
        || node.isPresent()
            && (node.get().equals(g.master().address())
                || node.equals(g.seeds.destinationOf(g.master().address())));
  }

  static Decision apply(Group g, Decision decision, Supplier<MasterTable> table) {
    if (g.term().isGone() && !g.term().goneBy().isEarlyTimeout()) {
      // A replica could otherwise copy an empty successor before the leader has seen it.
      return new Decision(decision.row(), decision.node(), replicasOfMaster(g));
    } else if (!keepsMaster(g, decision)) {
      if (decision.node().isPresent() && g.master().hasFreshInfo() && !g.master().loads()) {
        g.term().markOutranked();
      }
      return decision;
    }
    boolean blank = g.hasUnacceptedMaster() && g.master().status(g.record()).isBlank();
    // The better replica may only be restarting, or may have lost its connection to this leader.
    return (blank || g.term().isOutranked()) && table.get().absent() != MasterTable.Absent.NONE
        ? Decision.of(Row.GUARDED)
        : decision;
  }

  private static List<NodeAddress> replicasOfMaster(Group g) {
    return g.replicas.values().stream()
        .filter(r -> r.member() && r.usable() && r.hasFreshInfo() && !r.reportsMaster())
        .filter(r -> g.master().address().equals(r.reportedMaster()) && !r.info().linkUp())
        .map(WatchedNode::address)
        .toList();
  }
}
