package io.github.jedisfailover.internal.monitor.core;

import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.Script.redis;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import org.junit.jupiter.api.Test;

/** Tests which nodes the published topology shows as reachable and readable. */
class SnapshotRuleTest {
  private final Script s = new Script(true);

  private NodeView shown(NodeAddress node) {
    return s.published().nodes().stream()
        .filter(n -> n.address().equals(node))
        .findFirst()
        .orElseThrow();
  }

  private void dies(NodeAddress node) {
    s.silent.add(node);
    s.give(new CoreInput.LinkDown(redis(node), "Connection refused"));
  }

  @Test
  void aReplicaStaysReachableBrieflyAfterItsConnectionIsClosed() {
    s.give(new CoreInput.LinkDown(redis(REPLICA_1), "Unexpected end of stream."));
    s.run(200);
    assertThat(shown(REPLICA_1).reachable()).isTrue();
    s.run(200);
    assertThat(shown(REPLICA_1).reachable()).isFalse();
    assertThat(shown(REPLICA_2).reachable()).isTrue();
  }

  /** The old master has already been unreachable for the duration of the failover. */
  @Test
  void aFailedMasterIsStillUnreachableAfterTheFailover() {
    dies(MASTER);
    s.run(400);
    s.hello(PEER_1, 1, REPLICA_1, 1);
    assertThat(s.published().master()).get().extracting(NodeView::address).isEqualTo(REPLICA_1);
    assertThat(shown(MASTER).reachable()).isFalse();
  }

  @Test
  void aReplicaLastSeenEmptyStaysReadableAfterAMasterChange() {
    s.data.put(REPLICA_2, new InfoReport.Data("old", 0, false));
    s.info(REPLICA_2);

    s.hello(PEER_1, 1, REPLICA_1, 1);

    assertThat(shown(REPLICA_2).fitForReads()).isTrue();
  }

  @Test
  void aReplicaStaysReadableIfItIsRedirectedBeforeThisVoterLearnsOfTheFailover() {
    s.data.put(REPLICA_2, new InfoReport.Data("old", 9, false));
    dies(MASTER);
    s.run(1_500);

    s.strays.put(REPLICA_2, REPLICA_1);
    s.info(REPLICA_2);

    assertThat(shown(REPLICA_2).fitForReads()).isTrue();
  }

  @Test
  void aDetachedReplicaStaysReadableInAFailoverThatDirectlyFollowsTheCrash() {
    s.data.put(REPLICA_2, new InfoReport.Data("old", 9, false));
    dies(MASTER);

    s.strays.put(REPLICA_2, CoreAction.Detach.NOBODY);
    s.info(REPLICA_2);
    assertThat(shown(REPLICA_2).fitForReads()).isTrue();

    s.hello(PEER_1, 1, REPLICA_1, 1);
    assertThat(shown(REPLICA_2).fitForReads()).isTrue();
  }

  @Test
  void aRedirectedReplicaStaysReadableInAFailoverThatDirectlyFollowsTheCrash() {
    s.data.put(REPLICA_2, new InfoReport.Data("old", 9, false));
    dies(MASTER);

    s.strays.put(REPLICA_2, REPLICA_1);
    s.info(REPLICA_2);

    assertThat(shown(REPLICA_2).fitForReads()).isTrue();
  }
}
