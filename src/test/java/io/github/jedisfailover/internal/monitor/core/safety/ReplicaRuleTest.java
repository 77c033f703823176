package io.github.jedisfailover.internal.monitor.core.safety;

import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.TestGroup.EMPTY;
import static io.github.jedisfailover.internal.monitor.core.TestGroup.FOREIGN;
import static io.github.jedisfailover.internal.monitor.core.TestGroup.FROM_AOF;
import static io.github.jedisfailover.internal.monitor.core.message.CoreAction.Detach.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.TestGroup;
import io.github.jedisfailover.internal.monitor.core.TestNode;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicaRuleTest {
  private TestGroup g = TestGroup.running();

  @Test
  void aMasterWithKeysIsDemotedOnlyAfterAMajorityConfirmedTheEpoch() {
    g.runConfirmed(3_000, 0, MASTER);
    g.restartAsMaster(REPLICA_1, FROM_AOF);
    g.run(60_000);
    assertThat(g.demoted()).isEmpty();
    g.runConfirmed(1_500, 0, MASTER);
    assertThat(g.demoted()).containsOnly(REPLICA_1);
  }

  @Test
  void aPeerThatNamesAnotherMasterConfirmsNothing() {
    g.restartAsMaster(REPLICA_1, FROM_AOF);
    g.runConfirmed(20_000, 0, REPLICA_2);
    assertThat(g.demoted()).isEmpty();
  }

  @Test
  void aMasterWithoutKeysIsDemotedAfterSentinelsDelayWithoutAMajority() {
    g.restartAsMaster(REPLICA_1, EMPTY);
    g.run(7_900);
    assertThat(g.demoted()).isEmpty();
    g.run(1_500);
    assertThat(g.demoted()).containsOnly(REPLICA_1);
  }

  @ParameterizedTest(name = "provenDemotion: {0}")
  @ValueSource(booleans = {false, true})
  void aForeignServerIsLeftAloneAndReportedOnce(boolean enabled) {
    g =
        TestGroup.running(
            TestGroup.SETTINGS,
            enabled ? Departures.ALL : TestNode.allDeparturesExcept("provenDemotion"));
    g.restartAsMaster(REPLICA_1, FOREIGN);
    g.runConfirmed(20_000, 0, MASTER);
    assertThat(g.demoted().isEmpty()).isEqualTo(enabled);
    assertThat(g.script.payloads("+foreign-data")).hasSize(enabled ? 1 : 0);
  }

  @Test
  void aNodeIsLeftAloneWhileItLoads() {
    g.restartAsMaster(REPLICA_1, new Data("loading", 0, true));
    g.runConfirmed(12_000, 0, MASTER);
    assertThat(g.demoted()).isEmpty();
    g.script.data.put(REPLICA_1, EMPTY);
    g.runConfirmed(2_000, 0, MASTER);
    assertThat(g.demoted()).containsOnly(REPLICA_1);
  }

  @Test
  void aDetachedReplicaReturnsOnlyAfterANewerInfoOfTheMaster() {
    g.script.withoutInfo.add(MASTER);
    g.run(100);
    g.script.strays.put(REPLICA_1, NOBODY);
    g.script.info(REPLICA_1);
    g.run(3_000);
    assertThat(g.pointedTo(MASTER)).isEmpty();
    g.script.withoutInfo.clear();
    g.run(2_100);
    assertThat(g.pointedTo(MASTER)).containsExactly(REPLICA_1);
  }

  @Test
  void aPromotedReplicaIsDemotedOnlyAfterANewerInfoOfTheMaster() {
    g.script.withoutInfo.add(MASTER);
    g.run(100);
    g.script.reportMaster.add(REPLICA_1);
    g.script.info(REPLICA_1);
    g.runConfirmed(10_000, 0, MASTER);
    assertThat(g.demoted()).isEmpty();
    g.script.withoutInfo.clear();
    g.runConfirmed(2_500, 0, MASTER);
    assertThat(g.demoted()).containsOnly(REPLICA_1);
  }

  @Test
  void nothingIsAttachedToAMasterThatWasNotAccepted() {
    g.script.reportMaster.add(REPLICA_2);
    g.restart(REPLICA_2, EMPTY);
    g.restartMaster(EMPTY);
    g.runConfirmed(20_000, 0, MASTER);
    assertThat(g.script.strays).containsOnlyKeys(REPLICA_1);
    assertThat(g.pointedTo(MASTER)).isEmpty();
    assertThat(g.demoted()).isEmpty();
  }

  @Test
  void aReplicaOfAnotherMemberIsPointedToTheMaster() {
    g.script.strays.put(REPLICA_1, REPLICA_2);
    g.script.info(REPLICA_1);
    g.run(4_900);
    assertThat(g.demoted()).isEmpty();
    g.run(1_500);
    assertThat(g.demoted()).containsOnly(REPLICA_1);
  }
}
