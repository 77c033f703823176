package io.github.jedisfailover.internal.discovery.observer;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.connection.LastVote;
import io.github.jedisfailover.internal.discovery.observer.ObserverRule.Belief;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ElectionRuleTest {
  private static final NodeAddress MASTER = new NodeAddress("h", 1);
  private static final NodeAddress NEXT = new NodeAddress("h", 2);
  private static final NodeAddress OTHER = new NodeAddress("h", 3);
  private static final NodeAddress DETACHED = new NodeAddress("h", 4);
  private static final LastVote NONE = new LastVote("*", 0);

  private static Optional<Long> elected(LastVote... votes) {
    return ElectionRule.elected(List.of(votes), 5, 3);
  }

  private static LastVote vote(String leader, long epoch) {
    return new LastVote(leader, epoch);
  }

  @Test
  void anElectionNeedsAMajorityForOneLeaderInOneEpoch() {
    assertThat(elected(vote("a", 6), vote("a", 6))).hasValue(6L);
    assertThat(elected(vote("a", 6))).as("one voter alone may lie").isEmpty();
    assertThat(elected(vote("a", 6), NONE, NONE)).isEmpty();
    assertThat(elected(vote("a", 6), vote("b", 6), vote("c", 6))).as("a split").isEmpty();
    assertThat(elected(vote("a", 6), vote("a", 7))).isEmpty();
  }

  @Test
  void votesFromTheCurrentMastersEpochAreIgnored() {
    assertThat(elected(vote("a", 5), vote("a", 5))).isEmpty();
  }

  @Test
  void theOtherReplicasAreNotYetLinkedToTheNewMaster() {
    Belief before =
        new Belief(
            5,
            MASTER,
            true,
            MasterProcess.ANY,
            List.of(
                NodeView.replica(NEXT),
                NodeView.replica(OTHER),
                new NodeView(DETACHED, NodeRole.REPLICA, true, false, false)),
            Map.of());
    assertThat(ElectionRule.linkedReplicas(before)).containsExactly(NEXT, OTHER);
    assertThat(ElectionRule.outcome(before, 6, NEXT).nodes(true))
        .containsExactly(
            NodeView.master(NEXT),
            new NodeView(OTHER, NodeRole.REPLICA, true, false, false),
            new NodeView(DETACHED, NodeRole.REPLICA, true, false, false));
  }
}
