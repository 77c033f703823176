package io.github.jedisfailover.internal.monitor.core.safety;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_2;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.Script.redis;
import static io.github.jedisfailover.internal.monitor.core.TestGroup.EMPTY;
import static io.github.jedisfailover.internal.monitor.core.TestGroup.FOREIGN;
import static io.github.jedisfailover.internal.monitor.core.TestGroup.FROM_AOF;
import static io.github.jedisfailover.internal.monitor.core.TestNode.ID;
import static io.github.jedisfailover.internal.monitor.core.TestNode.OFFSET;
import static io.github.jedisfailover.internal.monitor.core.TestNode.RECORD;
import static io.github.jedisfailover.internal.monitor.core.TestNode.runId;
import static io.github.jedisfailover.internal.monitor.core.message.CoreAction.Detach.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.TestGroup;
import io.github.jedisfailover.internal.monitor.core.TestNode;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Startup;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MasterRuleTest {
  private TestGroup g = TestGroup.running();

  @Test
  void recordsTheMasterAndItsReplicas() {
    assertThat(g.storedRecord()).isEqualTo(RECORD);
  }

  @ParameterizedTest
  @CsvSource({"false,false,false", "true,false,true", "false,true,true"})
  void aGroupIsDurableWithSavePointsOrAnAof(boolean savePoints, boolean aof, boolean durable) {
    g.script.savePoints = savePoints;
    g.script.data.put(MASTER, new Data(ID, 7, false, OFFSET, "", 0, new Startup(aof, 9, 3_600)));
    g.disconnect(MASTER);
    g.reconnect(MASTER);
    assertThat(g.storedRecord().durable()).isEqualTo(durable);
  }

  @Test
  void recordsANewReplicationIdOfTheSameProcess() {
    g.script.data.put(MASTER, new Data("changed", 7, false));
    g.run(1_100);
    assertThat(g.storedRecord().replicationId()).isEqualTo("changed");
    assertThat(g.clientsWait()).isFalse();
  }

  @Test
  void doesNotRecordAProcessThatDoesNotReplicateFromTheMaster() {
    g.restartAsMaster(REPLICA_1, FOREIGN);
    g.run(3_000);
    assertThat(g.storedRecord().member(runId(REPLICA_1, 1))).isEmpty();
  }

  @Test
  void detachesReplicasInTheStepThatShowsAnEmptyMaster() {
    g.script.data.put(REPLICA_2, EMPTY);
    g.restartMaster(EMPTY);
    assertThat(g.pointedTo(NOBODY)).containsExactly(REPLICA_1);
    assertThat(g.clientsWait()).isTrue();
    assertThat(g.script.events()).contains("+sdown").doesNotContain("+try-failover");

    g.elect(1);
    assertThat(g.promoted()).containsExactly(REPLICA_1);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, 0, A replica will be promoted",
    "1, 0, 0, the best data once all nodes answer",
    "1, 0, 1, an operator must choose the master",
    "1, 1, 0, the monitors choose the master"
  })
  void promisesAPromotionAfterARestartOnlyWithoutCopies(
      int copies, int promote, int strict, String text) {
    g =
        TestGroup.running(
            TestGroup.SETTINGS
                .with(MasterOption.COPIES, copies)
                .with(MasterOption.PROMOTE_UNCERTAIN, promote)
                .with(MasterOption.STRICT, strict),
            Departures.ALL);
    g.restartMaster(EMPTY);
    assertThat(g.script.all(CoreAction.Note.class))
        .extracting(CoreAction.Note::text)
        .filteredOn(note -> note.startsWith("Master " + MASTER + " has restarted"))
        .singleElement()
        .asString()
        .contains(text);
  }

  @Test
  void doesNotLogARestartOfAMasterThatWasNeverRecorded() {
    g = new TestGroup(TestGroup.SETTINGS, TestGroup.NO_STATE, true, Departures.ALL);
    g.script.data.put(MASTER, EMPTY);
    g.cutReplicationLinks();
    g.watch();
    g.run(2_500);
    assertThat(g.script.all(CoreAction.Note.class))
        .extracting(CoreAction.Note::text)
        .anyMatch(note -> note.startsWith("Master " + MASTER + " lacks data that a replica has"))
        .noneMatch(note -> note.contains("has restarted"));
  }

  /** The interrupted {@code settle} has stored its choice, but no process is accepted yet. */
  @Test
  void promotesTheStoredMasterOfANewGroupWhoseNodesAreAllBlank() {
    PersistentState.Group chosen =
        new PersistentState.Group(
            GROUP, MASTER, 0, 0, List.of(REPLICA_1, REPLICA_2), List.of(), Optional.empty());
    g =
        new TestGroup(
            TestGroup.SETTINGS,
            new PersistentState("me", 0, List.of(chosen)),
            true,
            Departures.ALL);
    g.script.reportMaster.clear();
    for (NodeAddress node : TestGroup.NODES) {
      g.script.data.put(node, EMPTY);
      g.script.strays.put(node, NOBODY);
      g.script.linkDown.put(node, -1L);
      g.script.offsets.put(node, 1L);
    }
    g.script.priorities.put(REPLICA_2, 1); // Sentinel's order would choose it.
    g.watch();
    g.run(5_000);
    g.elect(1);
    assertThat(g.promoted()).containsExactly(MASTER);
  }

  @Test
  void acceptsACompleteMasterAtOnceAndStoresIt() {
    g.restartMaster(FROM_AOF);
    assertThat(g.script.process()).isEqualTo(MasterProcess.of(runId(MASTER, 1)));
    assertThat(g.storedRecord().runId()).isEqualTo(runId(MASTER, 1));
    g.run(2_000);
    assertThat(g.pointedTo(NOBODY)).isEmpty();
    assertThat(g.script.events()).doesNotContain("+sdown");
  }

  @ParameterizedTest(name = "after a restart of the monitor: {0}")
  @ValueSource(booleans = {false, true})
  void anAcceptanceIsFinalWhenAReplicaReturnsWithData(boolean monitorRestarts) {
    g.disconnect(REPLICA_1);
    g.disconnect(REPLICA_2);
    g.restartMaster(EMPTY);
    g.run(900);
    assertThat(g.clientsWait()).isTrue();
    g.run(200);
    if (monitorRestarts) {
      g = g.restartMonitor();
      g.script.silent.clear();
      g.watch();
    }
    g.reconnect(REPLICA_1);
    g.runConfirmed(3_000, 0, MASTER);
    assertThat(g.script.process()).isEqualTo(MasterProcess.of(runId(MASTER, 1)));
    assertThat(g.pointedTo(NOBODY)).isEmpty();
  }

  @Test
  void aRestartWhileTheMonitorWasStoppedIsCheckedAgainstTheStoredRecord() {
    g = g.restartMonitor();
    g.cutReplicationLinks();
    g.script.restarts.put(MASTER, 1);
    g.script.data.put(MASTER, EMPTY);
    g.watch();
    assertThat(g.pointedTo(NOBODY)).containsExactlyInAnyOrder(REPLICA_1, REPLICA_2);
    assertThat(g.clientsWait()).isTrue();
  }

  @Test
  void aMonitorThatHasVotedAcceptsNothingUntilTheElectionEnds() {
    g.loseMaster();
    g.script.give(new CoreInput.PeerAsked(1, MASTER, 1, "candidate"));
    g.restartMaster(FROM_AOF);
    g.run(1_500);
    assertThat(g.clientsWait()).isTrue();
    assertThat(g.storedRecord().runId()).isEqualTo(runId(MASTER, 0));

    g.run(5_000);
    assertThat(g.storedRecord().runId()).as("the election timed out").isEqualTo(runId(MASTER, 1));
  }

  @Test
  void checksAMasterForDataLossOnlyAfterItHasLoaded() {
    g.restartMaster(new Data("empty", 0, true));
    g.run(500);
    assertThat(g.script.events()).doesNotContain("+sdown");
    assertThat(g.clientsWait()).isTrue();
    g.script.data.put(MASTER, EMPTY);
    g.run(500);
    assertThat(g.script.events()).contains("+sdown");
  }

  @Test
  void clientsWaitOneSecondForAReplicaThatLoads() {
    g.restart(REPLICA_2, new Data(ID, 0, true));
    g.restartMaster(FROM_AOF);
    assertThat(g.clientsWait()).isTrue();
    g.run(1_200);
    assertThat(g.clientsWait()).isFalse();
  }

  @Test
  void reattachesTheReplicasIfTheyLoseTheirDataBeforeTheElection() {
    g.restartMaster(EMPTY);
    g.script.data.put(REPLICA_1, EMPTY);
    g.script.data.put(REPLICA_2, EMPTY);
    g.run(2_500);
    assertThat(g.script.events()).containsSubsequence("+sdown", "-sdown");
    assertThat(g.pointedTo(MASTER)).containsExactlyInAnyOrder(REPLICA_1, REPLICA_2);
  }

  @Test
  void withoutAQuorumAnOldSnapshotIsAcceptedAfterTheFailoverTimeout() {
    g.restartMaster(new Data("new", 7, false, 900, ID, 900, new Startup(false, 7, 0)));
    g.run(4_900);
    assertThat(g.clientsWait()).isTrue();
    g.run(2_000);
    assertThat(g.clientsWait()).isFalse();
    assertThat(g.script.strays).as("no replica stays detached").isEmpty();
  }

  @Test
  void withAQuorumButNoMajorityAnOldSnapshotIsAcceptedAfterTheFailoverTimeout() {
    g = TestGroup.running(new MasterSettings(GROUP, 1, 1_000, 5_000, 1), Departures.ALL);
    g.script.silent.addAll(List.of(PEER_1, PEER_2));
    g.restartMaster(new Data("new", 7, false, 900, ID, 900, new Startup(false, 7, 0)));
    g.run(4_900);
    assertThat(g.clientsWait()).isTrue();
    g.run(7_000);
    assertThat(g.clientsWait()).isFalse();
  }

  @Test
  void aMemberThatLooksForeignIsNotPromoted() {
    g.script.priorities.put(REPLICA_1, 1);
    g.script.listed = List.of(REPLICA_2);
    g.restartAsMaster(REPLICA_1, FOREIGN);
    g.loseMaster();
    g.elect(1);
    assertThat(g.promoted()).containsExactly(REPLICA_2);
  }

  @Test
  void aPreferredReplicaWithUnknownDataIsNotPromotedIfAnotherIsInSync() {
    g.script.priorities.put(REPLICA_1, 1);
    g.cutReplicationLinks();
    g.script.linkDown.put(REPLICA_1, -1L);
    g.restart(REPLICA_1, new Data("other", 5, false));
    g.restart(MASTER, EMPTY);
    g.elect(1);
    assertThat(g.promoted()).containsExactly(REPLICA_2);
  }

  @Test
  void aSwitchoverIsPossibleRightAfterAnotherMonitorsFailover() {
    g.script.reportMaster.remove(MASTER);
    g.promote(REPLICA_1);
    g.script.info(REPLICA_2);
    g.script.hello(PEER_1, 1, REPLICA_1, 1);
    g.run(200);
    g.script.give(new CoreInput.Operator(1, new Order.Switchover(GROUP, Optional.of(REPLICA_2))));
    g.script.passNotice();
    assertThat(g.script.events()).contains("+try-failover");
  }

  @Test
  void noHelloIsPublishedOnAMasterThatMayWaitForItsReplicasAtShutdown() {
    g.cutReplicationLinks();
    g.script.info(REPLICA_1);
    g.script.info(REPLICA_2);
    g.script.actions.clear();
    g.run(5_000);
    assertThat(g.script.all(CoreAction.SayHello.class))
        .extracting(CoreAction.SayHello::target)
        .contains(redis(REPLICA_1))
        .doesNotContain(redis(MASTER));
  }

  @Test
  void settleOverridesTheGuard() {
    g.restartMaster(EMPTY);
    g.run(30_000);
    assertThat(g.clientsWait()).isTrue();
    g.script.give(new CoreInput.Operator(1, new Order.Settle(GROUP, MASTER)));
    g.run(3_000);
    assertThat(g.clientsWait()).isFalse();
    assertThat(g.pointedTo(MASTER)).containsExactlyInAnyOrder(REPLICA_1, REPLICA_2);
  }

  @Test
  void withoutEmptyMasterARestartedMasterIsUsedAsInSentinel() {
    g = TestGroup.running(TestGroup.SETTINGS, TestNode.allDeparturesExcept("emptyMaster"));
    g.restartMaster(EMPTY);
    g.run(2_000);
    assertThat(g.script.events()).contains("+reboot").doesNotContain("+sdown");
    assertThat(g.pointedTo(NOBODY)).isEmpty();
    assertThat(g.clientsWait()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anExitIsDetectedEarlyOnlyIfEndedMasterIsEnabled(boolean enabled) {
    g =
        TestGroup.running(
            TestGroup.SETTINGS,
            enabled ? Departures.ALL : TestNode.allDeparturesExcept("endedMaster"));
    g.cutReplicationLinks();
    g.script.silent.add(MASTER);
    g.script.give(new CoreInput.LinkDown(redis(MASTER), "closed", CoreInput.LinkDown.Sign.CLOSED));
    for (int i = 0; i < 5; i++) {
      g.script.give(
          new CoreInput.LinkDown(redis(MASTER), "refused", CoreInput.LinkDown.Sign.REFUSED));
      g.run(25);
    }
    assertThat(g.script.events().contains("+sdown")).isEqualTo(enabled);
  }

  @Test
  void aPeersRequestMakesTheMonitorReadTheMastersInfoOnce() {
    g.script.info(MASTER);
    g.run(300);
    g.script.actions.clear();
    g.script.give(new CoreInput.PeerAsked(1, MASTER, 0, "*"));
    g.script.give(new CoreInput.PeerAsked(2, MASTER, 0, "*"));
    assertThat(g.script.all(CoreAction.AskInfo.class)).hasSize(1);
  }

  private boolean isStaleAfter(long linkDownSeconds) {
    g.script.linkDown.put(REPLICA_1, linkDownSeconds);
    g.script.info(REPLICA_1);
    g.script.info(MASTER);
    return g.storedRecord().members().get(REPLICA_1).stale();
  }

  @Test
  void aReplicaIsStaleAfterNinePeriodsWithoutALinkUntilItReplicatesAgain() {
    assertThat(isStaleAfter(8)).isFalse();
    assertThat(isStaleAfter(10)).isTrue();
    g.script.linkDown.clear();
    g.script.info(REPLICA_1);
    assertThat(g.storedRecord()).isEqualTo(RECORD);
  }

  @Test
  void aStaleReplicaThatCaughtUpUnobservedIsPromoted() {
    assertThat(isStaleAfter(10)).isTrue();
    g.script.silent.add(MASTER);
    g = g.restartMonitor();
    g.script.linkDown.put(REPLICA_1, 1L);
    g.script.priorities.put(REPLICA_1, 1);
    g.watch();
    g.loseMaster();
    g.elect(1);
    assertThat(g.promoted()).containsExactly(REPLICA_1);
  }

  @Test
  void aStaleReplicaIsNotPromotedEvenByARestartedMonitor() {
    assertThat(isStaleAfter(10)).isTrue();
    g.script.silent.add(MASTER);
    g = g.restartMonitor();
    g.script.priorities.put(REPLICA_1, 1);
    g.watch();
    g.loseMaster();
    g.elect(1);
    assertThat(g.promoted()).containsExactly(REPLICA_2);
  }

  @Test
  void aMonitorThatStartsLongAfterTheMasterFailedPromotesAReplica() {
    g.script.silent.add(MASTER);
    g = g.restartMonitor();
    g.script.linkDown.putAll(Map.of(REPLICA_1, 3_600L, REPLICA_2, 3_600L));
    g.watch();
    g.run(1_600);
    g.elect(1);
    assertThat(g.promoted()).containsExactly(REPLICA_1);
  }

  /** The first replica is preferred. A long {@code downAfter} separates the conditions. */
  @ParameterizedTest
  @CsvSource({"healthy,true", "disconnected,false", "no valid ping,false", "no INFO,false"})
  void aCandidateMustBeConnectedAndHaveAnsweredRecently(String condition, boolean eligible) {
    g = TestGroup.running(TestGroup.SETTINGS.with(MasterOption.DOWN_AFTER, 20_000), Departures.ALL);
    g.script.priorities.put(REPLICA_1, 1);
    g.script.info(REPLICA_1);
    g.loseMaster();
    g.run(13_000);
    switch (condition) {
      case "no valid ping" -> g.script.pongs.put(REPLICA_1, "ERR");
      case "no INFO" -> g.script.withoutInfo.add(REPLICA_1);
      default -> g.script.info(REPLICA_1);
    }
    g.run(7_000);
    if ("disconnected".equals(condition)) {
      g.disconnect(REPLICA_1);
    }
    g.elect(1);
    assertThat(g.script.payloads("+sdown")).as("only the master").hasSize(1);
    assertThat(g.promoted()).containsExactly(eligible ? REPLICA_1 : REPLICA_2);
  }

  @Test
  void aReplicaThatIsSubjectivelyDownIsNoCandidate() {
    g.script.priorities.put(REPLICA_1, 1);
    g.script.pongs.put(REPLICA_1, "ERR");
    g.run(2_000);
    g.loseMaster();
    g.elect(1);
    assertThat(g.promoted()).containsExactly(REPLICA_2);
  }

  @Test
  void aCandidateThatWasEmptiedAfterItsSelectionIsReplaced() {
    g.loseMaster();
    g.elect(1);
    g.script.data.put(REPLICA_1, EMPTY);
    g.script.reportMaster.add(REPLICA_1);
    g.run(600);
    assertThat(g.promoted()).containsExactly(REPLICA_1, REPLICA_2);
    assertThat(g.script.events()).doesNotContain("+promoted-slave");
  }

  @Test
  void aCandidateWhoseKeysExpiredAfterItsSelectionBecomesMaster() {
    g.loseMaster();
    g.elect(1);
    g.script.data.put(REPLICA_1, new Data("next", 0, false, OFFSET, ID, OFFSET, Startup.UNKNOWN));
    g.promote(REPLICA_1);
    assertThat(g.promoted()).containsExactly(REPLICA_1);
    assertThat(g.script.events()).contains("+promoted-slave");
  }

  @Test
  void aReplicaThatWasPromotedWhileTheMasterWasInUseIsNotAdoptedLater() {
    g.script.reportMaster.add(REPLICA_1);
    g.script.info(REPLICA_1);
    g.run(2_100);
    g.restartMaster(FROM_AOF);
    g.run(1_500);
    assertThat(g.script.process()).isEqualTo(MasterProcess.of(runId(MASTER, 1)));
  }

  @Test
  void aReplacedMasterThatHasNotSyncedRanksBelowTheReplicasOfItsSuccessor() {
    g.loseMaster();
    g.elect(1);
    Data next = new Data("next", 7, false, 1_100, ID, OFFSET, Startup.UNKNOWN);
    g.script.data.putAll(Map.of(REPLICA_1, next, REPLICA_2, next));
    g.promote(REPLICA_1);
    g.run(1_500);
    g.script.reportMaster.remove(MASTER);
    g.script.linkDown.put(MASTER, -1L);
    g.script.offsets.put(MASTER, 1_050L);
    g.script.priorities.put(MASTER, 1);
    g.reconnect(MASTER);
    g.run(1_000);
    g.cutReplicationLinks();
    g.disconnect(REPLICA_1);
    g.run(1_500);
    g.elect(2);
    assertThat(g.promoted()).containsExactly(REPLICA_1, REPLICA_2);
  }

  @Test
  void pollsTheMasterEverySecondAndAnEmptyReplicaNoMoreOftenThanUsual() {
    g.script.data.put(REPLICA_1, new Data(ID, 0, false));
    g.script.info(REPLICA_1);
    g.script.actions.clear();
    g.run(3_000);
    assertThat(g.script.all(CoreAction.AskInfo.class))
        .extracting(a -> a.target().address())
        .containsExactly(MASTER, MASTER, MASTER);
  }
}
