package io.github.jedisfailover.internal.monitor.core;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.Script.peer;
import static io.github.jedisfailover.internal.monitor.core.TestGroup.SYNCED;
import static io.github.jedisfailover.internal.monitor.core.TestNode.ID;
import static io.github.jedisfailover.internal.monitor.core.TestNode.RECORD;
import static io.github.jedisfailover.internal.monitor.core.TestNode.runId;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.text.ReadinessFields;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState.Nodes;
import io.github.jedisfailover.internal.monitor.core.message.SyncReplicaReport;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which replicas count with {@code copies}, after a monitor restart and behind NAT. */
class CopiesRecordTest {
  private static final MasterSettings COPIES = TestGroup.SETTINGS.with(MasterOption.COPIES, 1);
  private static final NodeAddress TRANSLATED = new NodeAddress("172.17.0.1", 7000);

  private TestGroup g = new TestGroup(COPIES, TestGroup.NO_STATE, true, Departures.ALL);

  private void start() {
    g.watch(TestGroup.NODES, Map.of());
    run(3_000);
  }

  /** The first peer agrees to every replica that the monitor asks about. */
  private void run(long millis) {
    for (long left = millis; left > 0; left -= 500) {
      g.run(500);
      for (CoreAction.AskAttach ask : Set.copyOf(g.script.all(CoreAction.AskAttach.class))) {
        g.script.give(new CoreInput.AttachAnswered(peer(PEER_1), GROUP, 0, ask.node(), true));
      }
    }
  }

  /** Without levels, the default promotes if all replicas of the group's first master answer. */
  @ParameterizedTest(name = "levels are stored: {0}, strict: {1}")
  @CsvSource({"true, 1, 1", "false, 1, 0", "true, 0, 1", "false, 0, 1"})
  void aMonitorThatStartsAfterTheMasterFailedPromotesFromTheStoredLevels(
      boolean stored, int strict, int promotions) {
    start();
    PersistentState.Group group = g.storedGroup();
    assertThat(group.nodes().level()).containsOnly(runId(REPLICA_1, 0), runId(REPLICA_2, 0));
    assertThat(group.nodes().levelId()).isEqualTo(ID);

    Nodes nodes = stored ? group.nodes() : new Nodes(RECORD, Set.of(), "", 1, Map.of(), Set.of());
    g =
        new TestGroup(
            COPIES.with(MasterOption.STRICT, strict),
            g.stored().withGroups(List.of(group.with(nodes))),
            true,
            Departures.ALL);
    g.script.silent.add(MASTER);
    g.watch();
    g.loseMaster();
    g.elect(1);
    g.script.give(
        new CoreInput.CopiesTold(
            peer(PEER_1),
            GROUP,
            new SyncReplicaReport(1, 0, "", Set.of(REPLICA_1, REPLICA_2), Set.of())));
    for (NodeAddress node : List.of(REPLICA_1, REPLICA_2)) {
      g.script.give(SyncReplicaScripts.detached(node, runId(node, 0), SYNCED));
    }
    g.run(200);
    assertThat(g.promoted()).hasSize(promotions);
  }

  @Test
  void thePreviousMasterHasAllAcknowledgedWritesRightAfterASwitchover() {
    start();
    g.script.give(new CoreInput.Operator(1, new Order.Switchover(GROUP, Optional.of(REPLICA_1))));
    g.script.passNotice();
    g.receiveVote(1);
    g.run(200);
    g.script.reportMaster.add(REPLICA_1);
    g.script.info(REPLICA_1);
    g.run(50);
    assertThat(g.storedGroup().master()).isEqualTo(REPLICA_1);
    assertThat(g.storedGroup().nodes().level()).contains(runId(MASTER, 0));
  }

  @Test
  void aTranslatedAddressIsDroppedIfEveryConnectedReplicaIsKnown() {
    g.script.silent.add(TRANSLATED);
    g.script.listed = List.of(TRANSLATED, REPLICA_2);
    start();
    run(5_000);
    assertThat(g.storedGroup().attached()).containsExactlyInAnyOrder(REPLICA_1, REPLICA_2);
  }

  @Test
  void anUnreachableAddressCountsIfTheMasterHasMoreReplicasThanAreKnown() {
    g.script.silent.add(TRANSLATED);
    g.script.listed = List.of(TRANSLATED, REPLICA_1, REPLICA_2);
    start();
    run(30_000);
    assertThat(g.storedGroup().attached()).contains(TRANSLATED);
  }

  /** The master lists these addresses, and connections to the translated one are refused. */
  private void startRefused(NodeAddress... listed) {
    g.script.silent.add(TRANSLATED);
    g.script.listed = List.of(listed);
    start();
    g.script.give(
        new CoreInput.LinkDown(
            new Target.Redis(GROUP, TRANSLATED), "refused", CoreInput.LinkDown.Sign.REFUSED));
  }

  private Set<String> readers() {
    return ReadinessFields.streamReaders(g.script.master().readiness().limits());
  }

  @Test
  void aStreamReaderCountsUntilClientsKnowItAndAgainOnceRedisAnswers() {
    startRefused(TRANSLATED, REPLICA_1, REPLICA_2);
    run(1_500);
    assertThat(readers()).containsExactly(TRANSLATED.toString());
    assertThat(g.storedGroup().attached()).contains(TRANSLATED);
    run(15_000);
    assertThat(g.storedGroup().attached()).containsExactlyInAnyOrder(REPLICA_1, REPLICA_2);

    g.script.data.put(TRANSLATED, SYNCED);
    g.reconnect(TRANSLATED);
    run(2_000);
    assertThat(readers()).isEmpty();
    assertThat(g.storedGroup().attached()).contains(TRANSLATED);
  }

  @Test
  void aStreamReaderThatLeftBeforeItWasRecognizedIsForgotten() {
    startRefused(TRANSLATED, REPLICA_1, REPLICA_2);
    g.script.listed = List.of(REPLICA_1, REPLICA_2);
    run(10_000);
    assertThat(readers()).isEmpty();
    assertThat(g.storedGroup().attached()).containsExactlyInAnyOrder(REPLICA_1, REPLICA_2);
  }

  @Test
  void aTranslatedAddressIsNotTakenForAStreamReader() {
    startRefused(TRANSLATED, REPLICA_2);
    run(3_000);
    assertThat(readers()).isEmpty();
  }

  @Test
  void aTranslatedAddressCountsUntilTheReplicaBehindItAnswers() {
    g.script.silent.addAll(List.of(TRANSLATED, REPLICA_1));
    g.script.listed = List.of(TRANSLATED, REPLICA_2);
    start();
    run(5_000);
    assertThat(g.storedGroup().attached()).contains(TRANSLATED);
    g.reconnect(REPLICA_1);
    run(5_000);
    assertThat(g.storedGroup().attached()).containsExactlyInAnyOrder(REPLICA_1, REPLICA_2);
  }

  @Test
  void anAddressThatHasAnsweredIsNeverTakenForATranslatedOne() {
    g.script.data.put(TRANSLATED, SYNCED);
    g.script.listed = List.of(TRANSLATED, REPLICA_1, REPLICA_2);
    start();
    g.disconnect(TRANSLATED);
    g.script.listed = List.of(TRANSLATED, REPLICA_2);
    run(30_000);
    assertThat(g.storedGroup().attached()).contains(TRANSLATED);
  }
}
