package io.github.jedisfailover.internal.monitor.core.quorum;

import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_2;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.TestGroup.FROM_AOF;
import static io.github.jedisfailover.internal.monitor.core.TestNode.runId;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.TestGroup;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord.Role;
import io.github.jedisfailover.topology.MasterProcess;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The monitor learns of another master from a hello. */
class MasterSwitchTest {
  private final TestGroup g = TestGroup.running();

  @Test
  void aRecordedReplicaProcessIsUsedWithoutAskingThePeers() {
    g.script.silent.addAll(List.of(PEER_1, PEER_2));
    g.loseMaster();
    g.promote(REPLICA_1);
    g.script.hello(PEER_1, 1, REPLICA_1, 1);
    assertThat(g.script.process()).isEqualTo(MasterProcess.of(runId(REPLICA_1, 0)));
    assertThat(g.storedGroup().master()).isEqualTo(REPLICA_1);
    assertThat(g.storedGroup().configEpoch()).isEqualTo(1);
    assertThat(g.storedRecord().has(runId(MASTER, 0), Role.FORMER)).isTrue();
    assertThat(g.script.all(CoreAction.CloseLink.class)).isEmpty();
  }

  @Test
  void anOldMasterThatReturnsFromItsAofBecomesAReplica() {
    g.loseMaster();
    g.promote(REPLICA_1);
    g.runConfirmed(500, 1, REPLICA_1);
    g.restart(MASTER, FROM_AOF);
    g.runConfirmed(5_000, 1, REPLICA_1);
    assertThat(g.demoted()).containsOnly(MASTER);
  }

  /** In epoch 0 each monitor starts with the master that it found. */
  @Test
  void aMasterThatNoElectionReplacedIsNotOverwritten() {
    g.script.listed = List.of();
    g.restartAsMaster(REPLICA_1, FROM_AOF);
    g.script.followed = REPLICA_1;
    g.script.hello(PEER_1, 0, REPLICA_1, 0);
    g.script.hello(PEER_2, 0, REPLICA_1, 0);
    g.runConfirmed(20_000, 0, REPLICA_1);
    assertThat(g.script.process()).isEqualTo(MasterProcess.of(runId(REPLICA_1, 1)));
    assertThat(g.storedRecord().member(runId(MASTER, 0))).isEmpty();
    assertThat(g.storedGroup().replicas()).doesNotContain(MASTER);

    g.promote(REPLICA_2);
    g.runConfirmed(20_000, 1, REPLICA_2);
    assertThat(g.demoted()).contains(REPLICA_1).doesNotContain(MASTER);
  }
}
