package io.github.jedisfailover.internal.monitor.core.failover;

import io.github.jedisfailover.internal.monitor.core.decision.FailureTable;
import io.github.jedisfailover.internal.monitor.core.quorum.FailureRule;
import io.github.jedisfailover.internal.monitor.core.safety.MasterRule;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Switches over from a master that pauses writes for its shutdown. Redis waits up to {@code
 * shutdown-timeout} for its slowest replica, although another one may have all data.
 */
@NullMarked
public final class ShutdownSwitchoverRule {
  private final CoreState s;
  private final FailoverFlow flow;
  private final MasterRule masters;

  public ShutdownSwitchoverRule(CoreState state, FailoverFlow flow, MasterRule masters) {
    this.s = state;
    this.flow = flow;
    this.masters = masters;
  }

  public void onTick(Group g) {
    FailureTable table = FailureRule.observe(s, g);
    if (!table.isStopping() || !g.isMasterInUse() || g.isHeld(s.departures) || !mayStand(g)) {
      return;
    }
    g.replicas.values().forEach(s::askInfoSoon);
    Optional<NodeAddress> next =
        g.linkedReplicas()
            .filter(
                r -> hasAllWrites(g, r) && r.takesWritesAsMaster() && !r.info().isShuttingDown())
            .filter(r -> masters.candidate(g, Optional.of(r.address())).isPresent())
            .min(Comparator.comparing(g::isDiverged).thenComparingInt(r -> r.info().priority()))
            .map(WatchedNode::address);
    FailureTable.Replicas replicas = new FailureTable.Replicas(Set.of(), 0, next.isPresent());
    if (table.with(replicas).verdict() == FailureTable.Verdict.STOPPING) {
      s.log(g, "Master " + g.master().address() + " is shutting down, so a switchover begins");
      flow.switchOver(g, next);
    }
  }

  /** A recent vote belongs to an attempt that may still be in progress, also on another monitor. */
  private boolean mayStand(Group g) {
    return s.remembers
        && !s.tilt
        && !s.diskFails
        && !s.awaitsOperator
        && !s.paused
        && s.now >= g.election.standAt()
        && s.now - g.election.votedAt() > Times.LONGEST_PAUSE;
  }

  private static boolean hasAllWrites(Group g, WatchedNode r) {
    return r.info().data().covers(g.master().info().data());
  }
}
