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
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** What follows from the votes of an election, before anybody tells its outcome; pure. */
@NullMarked
final class ElectionRule {
  private ElectionRule() {}

  /**
   * The epoch in which most of all voters have elected one leader; empty if there is none later
   * than the one believed in.
   *
   * @param votes the last one of each voter that told it
   */
  static Optional<Long> elected(List<LastVote> votes, long believed, int voters) {
    return votes.stream()
        .filter(vote -> vote.isForSomebody() && vote.epoch() > believed)
        .filter(vote -> Collections.frequency(votes, vote) >= ObserverRule.majority(voters))
        .map(LastVote::epoch)
        .max(Comparator.naturalOrder());
  }

  /** The replicas that copied the master when they were last asked about. */
  static List<NodeAddress> copies(Belief before) {
    return before.replicas().stream().filter(NodeView::fitForReads).map(NodeView::address).toList();
  }

  /** What the voters will tell: the others copy the new master once the leader has told them to. */
  static Belief outcome(Belief before, long epoch, NodeAddress promoted) {
    List<NodeView> others =
        before.replicas().stream()
            .filter(r -> !r.address().equals(promoted))
            .map(r -> new NodeView(r.address(), NodeRole.REPLICA, r.reachable(), false, false))
            .toList();
    return new Belief(epoch, promoted, false, MasterProcess.ANY, others);
  }
}
