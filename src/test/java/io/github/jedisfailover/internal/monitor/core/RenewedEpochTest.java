package io.github.jedisfailover.internal.monitor.core;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.Script.peer;
import static io.github.jedisfailover.internal.monitor.core.SyncReplicaScripts.process;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Startup;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.SyncReplicaReport;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas that may have acknowledged writes stay recorded until the master changes. */
class RenewedEpochTest {
  private final Script s = Script.with(MasterOption.COPIES, 1);

  @Test
  void syncReplicasAreKeptInALaterEpochOfTheSameMaster() {
    s.give(new CoreInput.Operator(-1, new Order.Attach(GROUP, 0, REPLICA_2)));
    s.silent.add(MASTER);
    s.hello(PEER_1, 1, MASTER, 1);
    assertThat(s.master().copies().epoch()).isEqualTo(1);
    assertThat(s.master().copies().attached()).contains(REPLICA_2);
  }

  @Test
  void aPromotedReplicaIsNoLongerASyncReplica() {
    s.give(new CoreInput.Operator(-1, new Order.Attach(GROUP, 0, REPLICA_2)));
    s.hello(PEER_1, 1, REPLICA_2, 1);
    assertThat(s.master().copies().attached()).doesNotContain(REPLICA_2);
  }

  @ParameterizedTest(name = "it knows of a further replica: {0}")
  @ValueSource(booleans = {false, true})
  void aLeaderUsesTheReportOfAVoterThatMissedTheEpochRenewal(boolean further) {
    s.hello(PEER_1, 1, MASTER, 1);
    SyncReplicaScripts.electLeader(s, 2);
    Set<NodeAddress> both = Set.of(REPLICA_1, REPLICA_2);
    Set<String> level = Set.of(process(REPLICA_1), process(REPLICA_2));
    s.give(
        new CoreInput.CopiesTold(
            peer(Script.PEER_2), GROUP, new SyncReplicaReport(1, 1, "one", both, level)));
    Set<NodeAddress> before = further ? Set.of(new NodeAddress("10.0.0.4", 7000)) : both;
    s.give(
        new CoreInput.CopiesTold(
            peer(PEER_1), GROUP, new SyncReplicaReport(1, 0, "one", before, level)));
    both.forEach(this::answers);
    s.run(200);
    assertThat(s.all(CoreAction.MakeMaster.class)).hasSize(further ? 0 : 1);
  }

  private void answers(NodeAddress node) {
    Data data = new Data("one", 7, false, 500, "", 0, Startup.UNKNOWN);
    s.give(SyncReplicaScripts.detached(node, process(node), data));
  }
}
