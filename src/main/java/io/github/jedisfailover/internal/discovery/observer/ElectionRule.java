package io.github.jedisfailover.internal.discovery.observer;

import io.github.jedisfailover.internal.base.connection.LastVote;
import io.github.jedisfailover.internal.discovery.observer.ObserverRule.Belief;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Predicts the result of an election from the monitors' votes, before they announce it. Pure. */
@NullMarked
final class ElectionRule {
  private ElectionRule() {}

  /**
   * The epoch in which a majority of all monitors has elected one leader; empty if there is no such
   * epoch after the known one.
   *
   * @param votes the last vote of each monitor that has reported it
   */
  static Optional<Long> elected(List<LastVote> votes, long knownEpoch, int voters) {
    return votes.stream()
        .filter(vote -> vote.hasLeader() && vote.epoch() > knownEpoch)
        .filter(vote -> Collections.frequency(votes, vote) >= ObserverRule.majority(voters))
        .map(LastVote::epoch)
        .max(Comparator.naturalOrder());
  }

  /** The replicas that were replicating from the master according to the last report. */
  static List<NodeAddress> linkedReplicas(Belief before) {
    return before.replicas().stream().filter(NodeView::fitForReads).map(NodeView::address).toList();
  }

  /**
   * The topology that the monitors will announce. The other replicas serve no reads until the
   * leader has reconfigured them.
   */
  static Belief outcome(Belief before, long epoch, NodeAddress promoted) {
    List<NodeView> others =
        before.replicas().stream()
            .filter(r -> !r.address().equals(promoted))
            .map(r -> new NodeView(r.address(), NodeRole.REPLICA, r.reachable(), false, false))
            .toList();
    return new Belief(epoch, promoted, false, MasterProcess.ANY, others, Map.of());
  }
}
