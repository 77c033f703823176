package io.github.jedisfailover.internal.monitor.core.safety;

import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_2;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.TestNode.ID;
import static io.github.jedisfailover.internal.monitor.core.TestNode.runId;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.TestGroup;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Startup;
import io.github.jedisfailover.topology.MasterProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A monitor starts with a stored master that other monitors may have replaced. */
class StoredMasterRuleTest {
  private final TestGroup g = TestGroup.running().restartMonitor();

  @Test
  void theStoredMasterIsUsedAtOnceIfNoMemberIsARival() {
    g.watch();
    assertThat(g.clientsWait()).isFalse();
  }

  @Test
  void aMemberThatDoesNotAnswerDelaysClientsByOneSecond() {
    g.script.silent.add(REPLICA_1);
    g.watch();
    g.run(900);
    assertThat(g.clientsWait()).isTrue();
    g.run(200);
    assertThat(g.clientsWait()).isFalse();
  }

  @Test
  void aPromotedReplicaHoldsClientsUntilTheNewerEpochArrives() {
    g.script.reportMaster.add(REPLICA_1);
    g.watch();
    g.run(30_000);
    assertThat(g.clientsWait()).isTrue();
    assertThat(g.demoted()).isEmpty();
    g.script.hello(PEER_1, 1, REPLICA_1, 1);
    assertThat(g.script.process()).isEqualTo(MasterProcess.of(runId(REPLICA_1, 0)));
  }

  @Test
  void aMajorityConfirmsTheStoredMasterDespiteARival() {
    g.script.reportMaster.add(REPLICA_1);
    g.watch();
    g.script.hello(PEER_1, 0, REPLICA_1, 0);
    assertThat(g.clientsWait()).isTrue();
    g.script.hello(PEER_2, 0, MASTER, 0);
    assertThat(g.script.process()).isEqualTo(MasterProcess.of(runId(MASTER, 0)));
  }

  @ParameterizedTest(name = "snapshot at offset {0}, has a replica {1}: {2}")
  @CsvSource({"1000,false,false", "1001,false,true", "1000,true,true"})
  void aRestartedMemberIsARivalIfItIsAheadOrHasAReplica(
      long offset, boolean followed, boolean rival) {
    g.script.reportMaster.add(REPLICA_1);
    g.script.restarts.put(REPLICA_1, 1);
    g.script.data.put(
        REPLICA_1, new Data("new", 99, false, offset, ID, offset, new Startup(false, 99, 0)));
    g.script.followed = followed ? REPLICA_1 : MASTER;
    g.watch();
    g.run(3_000);
    assertThat(g.clientsWait()).isEqualTo(rival);
  }
}
