package io.github.jedisfailover.internal.monitor.core;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.TestGroup.FROM_AOF;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The address of a named node goes to another node, or to a server outside the group. */
class ReusedAddressTest {
  private static final NodeAddress NEW_1 = new NodeAddress("10.0.0.11", 7000);
  private static final NodeAddress NEW_2 = new NodeAddress("10.0.0.12", 7000);

  private final Map<NodeAddress, NodeAddress> names = new TreeMap<>();
  private TestGroup g = new TestGroup(TestGroup.SETTINGS, TestGroup.NO_STATE, true, Departures.ALL);

  @BeforeEach
  void start() {
    for (NodeAddress node : TestGroup.NODES) {
      names.put(nameOf(node), node);
      g.script.give(new CoreInput.HostResolved(nameOf(node).host(), node.host()));
    }
    g.watch(TestGroup.NODES, names);
    g.run(2_500);
  }

  @Test
  void aForeignServerIsNotDemotedWhileItsAddressIsStillMarkedDown() {
    g.disconnect(REPLICA_1);
    g.script.listed = List.of(REPLICA_2);
    g.restartAsMaster(REPLICA_1, FROM_AOF);
    g.disconnect(REPLICA_1);
    names.remove(nameOf(REPLICA_1));
    g.script.give(new CoreInput.Seeds(GROUP, TestGroup.NODES, names));
    g.runConfirmed(10_000, 0, MASTER);

    g.restartAsMaster(REPLICA_1, FROM_AOF);
    g.runConfirmed(3_000, 0, MASTER);

    assertThat(g.demoted()).isEmpty();
  }

  @Test
  void aMonitorThatListsAddressesKeepsTheStoredNamesWithoutApplyingThem() {
    g = g.restartMonitor();
    g.watch(TestGroup.NODES, Map.of());
    g.script.listed = List.of(REPLICA_2);

    g.restartAsMaster(REPLICA_1, FROM_AOF);
    g.runConfirmed(10_000, 0, MASTER);

    assertThat(g.demoted()).containsOnly(REPLICA_1);
    assertThat(g.storedGroup().nodes().names()).isEqualTo(names);
  }

  @Test
  void theLastNodeIsAcceptedAtTheAddressOfALostMaster() {
    stopAll();
    names.put(nameOf(MASTER), NEW_1);
    g.script.silent.add(NEW_1);
    startAt(REPLICA_1, MASTER);
    g.runConfirmed(3_000, 0, MASTER);

    g.elect(1);

    assertThat(g.storedRecord().runId()).isEqualTo(TestNode.runId(MASTER, 1));
  }

  @Test
  void aMasterAtAnotherNodesPreviousAddressKeepsItsOwnName() {
    stopAll();
    startAt(REPLICA_2, REPLICA_1);
    g.runConfirmed(3_000, 1, REPLICA_1);
    assertThat(g.storedGroup().master()).isEqualTo(REPLICA_1);
    g.disconnect(REPLICA_1);

    startAt(REPLICA_1, NEW_1);
    startAt(REPLICA_2, NEW_2);
    g.run(3_000);
    g.elect(2);

    assertThat(g.storedGroup().master()).isEqualTo(NEW_2);
  }

  @Test
  void anElectionConfirmsAMoveToAnUnreachableAddress() {
    stopAll();
    g.script.silent.add(NEW_1);
    names.put(nameOf(MASTER), NEW_1);
    lookUp();

    g.script.hello(Script.PEER_1, 1, NEW_1, 1);

    assertThat(g.storedGroup().nodes().names()).containsEntry(nameOf(MASTER), NEW_1);
  }

  @Test
  void anAddressThatANodeHadBetweenTwoDnsAnswersIsForgotten() {
    g.disconnect(REPLICA_1);
    g.script.data.put(NEW_1, TestGroup.SYNCED);
    g.script.listed = List.of(NEW_1, REPLICA_2);
    g.run(3_000);
    assertThat(g.storedGroup().replicas()).contains(NEW_1);
    g.disconnect(NEW_1);
    g.script.listed = List.of(REPLICA_2);

    startAt(REPLICA_1, NEW_2);
    g.run(3_000);

    assertThat(g.storedGroup().replicas()).containsOnly(NEW_2, REPLICA_2);
  }

  @Test
  void aPromotionIsNotRepeatedAtAnAddressThatTheNodeHasLeft() {
    g.loseMaster();
    g.elect(1);
    assertThat(g.promoted()).containsExactly(REPLICA_1);
    g.disconnect(REPLICA_1);

    startAt(REPLICA_1, NEW_1);
    g.restartAsMaster(REPLICA_1, FROM_AOF);
    g.run(500);

    assertThat(g.promoted()).containsExactly(REPLICA_1, REPLICA_2);
  }

  @Test
  void aForeignServerIsNotMistakenForAMasterThatWasElectedAtItsAddress() {
    stopAll();
    startAt(REPLICA_1, NEW_1);
    g.run(1_500);
    g.restartAsMaster(REPLICA_1, FROM_AOF);

    g.runConfirmed(3_000, 1, REPLICA_1);

    assertThat(g.clientsWait()).isTrue();
  }

  @Test
  void aReplicaIsRedirectedIfItNamesThePreviousNodeAtTheMastersAddress() {
    stopAll();
    names.remove(nameOf(REPLICA_1));
    startAt(REPLICA_2, REPLICA_1);
    g.runConfirmed(3_000, 1, REPLICA_1);

    g.script.reportMaster.remove(MASTER);
    g.script.strays.put(MASTER, nameOf(REPLICA_1));
    g.restart(MASTER, FROM_AOF);
    g.runConfirmed(10_000, 1, REPLICA_1);

    assertThat(g.demoted()).containsOnly(MASTER);
  }

  /** The leader rejects a foreign server at the previous address, and sees no sign of an exit. */
  @ParameterizedTest
  @CsvSource({"2500, false", "5000, false", "7500, false", "10000, false", "2500, true"})
  void aMovedMasterIsSoonDownUnlessAReplicaIsLinked(long uptime, boolean linked) {
    Script leader = Script.elected();
    MasterSettings settings = TestGroup.SETTINGS.with(MasterOption.DOWN_AFTER, 30_000);
    TestGroup.NODES.forEach(node -> leader.data.put(node, TestGroup.SYNCED));
    leader.give(new CoreInput.Watch(settings, MASTER, TestGroup.NODES, true, Map.copyOf(names)));
    leader.run(uptime);

    leader.silent.add(MASTER);
    leader.give(new CoreInput.LinkDown(Script.redis(MASTER), "it belongs to another group"));
    leader.linkDown.put(REPLICA_1, 0L);
    if (!linked) {
      leader.linkDown.put(REPLICA_2, 0L);
    }
    leader.reportMaster.add(NEW_1);
    leader.data.put(NEW_1, FROM_AOF);
    names.put(nameOf(MASTER), NEW_1);
    leader.give(new CoreInput.Seeds(GROUP, List.copyOf(names.values()), names));
    leader.run(2_000);

    assertThat(leader.payloads("+sdown"))
        .filteredOn(text -> text.startsWith("master "))
        .hasSize(linked ? 0 : 1);
  }

  private void stopAll() {
    g.script.listed = List.of();
    TestGroup.NODES.forEach(g::disconnect);
    g.run(1_500);
  }

  /** Starts a node, which is given by its first address, from its append-only file. */
  private void startAt(NodeAddress node, NodeAddress address) {
    g.script.reportMaster.add(address);
    g.script.data.put(address, FROM_AOF);
    names.put(nameOf(node), address);
    lookUp();
    g.restart(address, FROM_AOF);
  }

  private void lookUp() {
    g.script.give(new CoreInput.Seeds(GROUP, names.values().stream().distinct().toList(), names));
  }

  private static NodeAddress nameOf(NodeAddress node) {
    return new NodeAddress("redis-" + TestGroup.NODES.indexOf(node), node.port());
  }
}
