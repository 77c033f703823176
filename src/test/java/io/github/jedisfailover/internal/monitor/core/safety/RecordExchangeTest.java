package io.github.jedisfailover.internal.monitor.core.safety;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_2;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.Script.peer;
import static io.github.jedisfailover.internal.monitor.core.TestGroup.EMPTY;
import static io.github.jedisfailover.internal.monitor.core.TestGroup.FROM_AOF;
import static io.github.jedisfailover.internal.monitor.core.TestNode.ID;
import static io.github.jedisfailover.internal.monitor.core.TestNode.RECORD;
import static io.github.jedisfailover.internal.monitor.core.TestNode.runId;
import static io.github.jedisfailover.internal.monitor.core.message.CoreAction.Detach.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.TestGroup;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Startup;
import io.github.jedisfailover.internal.monitor.core.message.RecordReply;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordExchangeTest {
  private TestGroup g = TestGroup.running();

  private void reply(NodeAddress from, RecordReply reply) {
    g.script.give(new CoreInput.DoubtsTold(peer(from), GROUP, reply));
  }

  private void startWithoutRecord() {
    g = new TestGroup(TestGroup.SETTINGS, TestGroup.NO_STATE, true, Departures.ALL);
    g.script.silent.addAll(List.of(PEER_1, PEER_2));
    g.watch();
  }

  @Test
  void aMonitorWithoutARecordAsksItsPeersFirst() {
    startWithoutRecord();
    assertThat(g.script.all(CoreAction.AskDoubts.class))
        .extracting(a -> a.peer().address())
        .contains(PEER_1, PEER_2);
    reply(PEER_1, RecordReply.NONE);
    assertThat(g.clientsWait()).isTrue();
    reply(PEER_2, RecordReply.NONE);
    assertThat(g.clientsWait()).isFalse();
  }

  @Test
  void peersThatDoNotAnswerDelayTheStartByOneSecond() {
    startWithoutRecord();
    g.run(900);
    assertThat(g.clientsWait()).isTrue();
    g.run(200);
    assertThat(g.clientsWait()).isFalse();
  }

  @Test
  void aPeersRecordShowsThatTheMasterRestartedFromAnOldSnapshot() {
    g = new TestGroup(TestGroup.SETTINGS, TestGroup.NO_STATE, true, Departures.ALL);
    g.script.silent.addAll(List.of(PEER_1, PEER_2));
    g.cutReplicationLinks();
    g.script.restarts.put(MASTER, 1);
    g.script.data.put(MASTER, new Data("new", 7, false));
    g.watch();
    g.script.hello(PEER_1, 0, MASTER, 0);
    reply(PEER_1, new RecordReply(0, RECORD, true));
    assertThat(g.storedRecord().runId()).isEqualTo(runId(MASTER, 0));
    assertThat(g.pointedTo(NOBODY)).containsExactlyInAnyOrder(REPLICA_1, REPLICA_2);
  }

  @Test
  void aPeersAcceptanceOfTheRunningProcessOverridesTheLocalDecision() {
    g.restartMaster(EMPTY);
    reply(PEER_1, TestGroup.acceptance(0, "another-process"));
    assertThat(g.clientsWait()).isTrue();

    reply(PEER_1, TestGroup.acceptance(0, runId(MASTER, 1)));
    g.run(2_000);
    assertThat(g.script.process()).isEqualTo(MasterProcess.of(runId(MASTER, 1)));
    assertThat(g.storedRecord().runId()).isEqualTo(runId(MASTER, 1));
    assertThat(g.script.strays).isEmpty();
  }

  @Test
  void anOutdatedRecordOfAPeerDoesNotUndoAnAcceptance() {
    g.restartMaster(FROM_AOF);
    reply(PEER_1, new RecordReply(0, RECORD, true));
    assertThat(g.script.process()).isEqualTo(MasterProcess.of(runId(MASTER, 1)));
  }

  @ParameterizedTest(name = "a peer has accepted the master: {0}")
  @ValueSource(booleans = {false, true})
  void theLeaderAsksBeforeItPromotesAndYieldsToAnAcceptance(boolean accepted) {
    g.restartMaster(EMPTY);
    g.stand();
    g.script.peersRecord = TestGroup.acceptance(0, runId(MASTER, accepted ? 1 : 0));
    g.receiveVote(1);
    g.run(500);
    assertThat(g.script.events()).contains("+elected-leader");
    assertThat(g.promoted()).hasSize(accepted ? 0 : 1);
    assertThat(g.clientsWait()).isEqualTo(!accepted);
  }

  /** The elected process is not the recorded one, and the old master has a higher offset. */
  private void missTheElectionOfARestartedReplica() {
    g = g.restartMonitor();
    g.script.restarts.put(REPLICA_1, 1);
    g.script.data.put(
        REPLICA_1, new Data("next", 3, false, 900, ID, 900, new Startup(false, 0, 2)));
    g.script.reportMaster.add(REPLICA_1);
    g.script.followed = REPLICA_1;
    g.script.linkDown.put(REPLICA_2, 0L);
    g.watch();
  }

  @ParameterizedTest(name = "peers name the process: {0}")
  @ValueSource(booleans = {false, true})
  void theElectedProcessIsAcceptedEvenIfNoPeerReportsItsRunId(boolean named) {
    missTheElectionOfARestartedReplica();
    g.script.peersRecord = named ? TestGroup.acceptance(1, runId(REPLICA_1, 1)) : RecordReply.NONE;
    g.script.hello(PEER_1, 1, REPLICA_1, 1);
    g.run(100);
    assertThat(g.script.process()).isEqualTo(MasterProcess.of(runId(REPLICA_1, 1)));
    g.runConfirmed(5_000, 1, REPLICA_1);
    assertThat(g.demoted()).containsOnly(MASTER);
  }

  @Test
  void aProcessOtherThanTheElectedOneCountsAsRestarted() {
    missTheElectionOfARestartedReplica();
    g.script.peersRecord = TestGroup.acceptance(1, "elected-process");
    g.runConfirmed(4_000, 1, REPLICA_1);
    assertThat(g.clientsWait()).isTrue();
    assertThat(g.demoted()).isEmpty();
  }

  @Test
  void aRecordOfAnEarlierEpochIsNotAdopted() {
    missTheElectionOfARestartedReplica();
    g.script.silent.addAll(List.of(PEER_1, PEER_2));
    g.script.hello(PEER_1, 1, REPLICA_1, 1);
    reply(PEER_1, new RecordReply(0, RECORD, true));
    assertThat(g.storedRecord().runId()).isEmpty();
    assertThat(g.clientsWait()).isTrue();
    reply(PEER_2, TestGroup.acceptance(1, runId(REPLICA_1, 1)));
    assertThat(g.clientsWait()).isFalse();
  }

  @ParameterizedTest(name = "copies: {0}")
  @ValueSource(ints = {0, 1})
  void aProcessThatStartedEmptyIsNotMistakenForTheElectedOne(int copies) {
    g = TestGroup.running(TestGroup.SETTINGS.with(MasterOption.COPIES, copies), Departures.ALL);
    missTheElectionOfARestartedReplica();
    g.restart(REPLICA_1, new Data("new", 3, false, 0, "", 0, new Startup(false, 0, 2)));
    g.runConfirmed(4_000, 1, REPLICA_1);
    assertThat(g.clientsWait()).isTrue();
    assertThat(g.demoted()).isEmpty();
  }
}
