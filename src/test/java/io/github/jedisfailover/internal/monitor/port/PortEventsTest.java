package io.github.jedisfailover.internal.monitor.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class PortEventsTest {
  private static final NodeAddress A = new NodeAddress("a", 1);
  private static final NodeAddress B = new NodeAddress("b", 2);
  private static final PortState HEALTHY = state("first", NodeView.master(A), NodeView.replica(B));

  private final PortEvents events = new PortEvents("shop");

  private static PortState state(String runId, NodeView... nodes) {
    TopologySnapshot snapshot =
        new TopologySnapshot(new TopologySnapshot.Version(1, 1), List.of(nodes));
    return new PortState(snapshot, MasterProcess.of(runId), true);
  }

  private List<String> next(PortState state) {
    return events.next(state).stream().map(e -> e.channel() + " " + e.payload()).toList();
  }

  @Test
  void theFirstMasterIsAnnouncedOnce() {
    assertThat(next(PortState.STARTING)).isEmpty();
    assertThat(next(HEALTHY))
        .containsExactly("+switch-master shop a 1 a 1", "+slave slave b:2 b 2 @ shop a 1");
    assertThat(next(HEALTHY)).isEmpty();
  }

  @Test
  void aSuccessorIsAnnouncedOnlyWhenItIsConfirmed() {
    next(HEALTHY);
    PortState promoted = state("second", NodeView.master(B));

    assertThat(next(HEALTHY.withConfirmed(false))).containsExactly("+sdown master shop a 1");
    assertThat(next(promoted.withConfirmed(false))).isEmpty();
    assertThat(next(promoted)).containsExactly("+switch-master shop a 1 b 2");
  }

  @Test
  void aMasterThatReturnsIsAnnouncedOnlyIfItHasRestarted() {
    next(HEALTHY);
    next(HEALTHY.withConfirmed(false));
    assertThat(next(HEALTHY)).containsExactly("-sdown master shop a 1");

    next(HEALTHY.withConfirmed(false));
    assertThat(next(state("second", NodeView.master(A), NodeView.replica(B))))
        .containsExactly("-sdown master shop a 1", "+switch-master shop a 1 a 1");
  }

  @Test
  void aReplicaIsDownWhileItSynchronizes() {
    next(HEALTHY);
    NodeView syncing = new NodeView(B, NodeRole.REPLICA, true, false, true);

    assertThat(next(state("first", NodeView.master(A), syncing)))
        .containsExactly("+sdown slave b:2 b 2 @ shop a 1");
    assertThat(next(HEALTHY)).containsExactly("-sdown slave b:2 b 2 @ shop a 1");
  }

  @Test
  void aMasterWithoutAUsableAddressIsNotAnnounced() {
    PortState hidden = HEALTHY.withAddresses(node -> Optional.of(node).filter(B::equals));

    assertThat(hidden.confirmed()).isFalse();
    assertThat(next(hidden)).isEmpty();
  }
}
