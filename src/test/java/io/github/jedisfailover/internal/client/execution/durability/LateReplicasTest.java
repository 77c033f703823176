package io.github.jedisfailover.internal.client.execution.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

class LateReplicasTest {
  private static final NodeAddress A = NodeAddress.parse("a:1");
  private static final NodeAddress B = NodeAddress.parse("b:1");
  private static final NodeAddress C = NodeAddress.parse("c:1");
  private static final long LIMIT = 10;

  private static final TopologySnapshot REJOINING =
      of(NodeView.master(A), NodeView.replica(B), unlinked(C));
  private static final TopologySnapshot REPLACED = of(down(A), NodeView.master(B), unlinked(C));

  private static TopologySnapshot of(NodeView... nodes) {
    return new TopologySnapshot(new TopologySnapshot.Version(1, 1), List.of(nodes));
  }

  private static NodeView unlinked(NodeAddress node) {
    return new NodeView(node, NodeRole.REPLICA, true, false, false);
  }

  private static NodeView down(NodeAddress node) {
    return new NodeView(node, NodeRole.REPLICA, false, false, false);
  }

  private static boolean awaits(long nanos, TopologySnapshot... history) {
    LateReplicas late = LateReplicas.NONE;
    for (TopologySnapshot snapshot : history) {
      late = late.after(snapshot, 0);
    }
    return late.areAwaited(history[history.length - 1], 1, nanos, LIMIT);
  }

  @Test
  void aReplicaThatWasNotInSyncIsAwaitedUntilItIsLinkedOrTheLimitEnds() {
    assertThat(awaits(LIMIT - 1, REJOINING, REPLACED)).isTrue();
    assertThat(awaits(LIMIT, REJOINING, REPLACED)).isFalse();
    assertThat(awaits(0, REJOINING, REPLACED, of(NodeView.master(B), NodeView.replica(C))))
        .isFalse();
  }

  @Test
  void anOrdinaryFailoverOrSwitchoverDelaysNoWrite() {
    TopologySnapshot healthy = of(NodeView.master(A), NodeView.replica(B), NodeView.replica(C));
    TopologySnapshot lost =
        of(new NodeView(A, NodeRole.MASTER, false, true, false), unlinked(B), unlinked(C));

    assertThat(awaits(0, healthy, lost, REPLACED)).isFalse();
    assertThat(awaits(0, REJOINING, of(unlinked(A), NodeView.master(B), unlinked(C)))).isFalse();
  }

  @Test
  void noWriteWaitsWithoutAChangeOfMasterOrForAReplicaThatIsDown() {
    assertThat(awaits(0, REPLACED)).isFalse();
    assertThat(awaits(0, REJOINING, of(down(A), NodeView.master(B), down(C)))).isFalse();
  }
}
