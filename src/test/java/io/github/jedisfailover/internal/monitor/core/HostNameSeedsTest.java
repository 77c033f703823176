package io.github.jedisfailover.internal.monitor.core;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.TestGroup.EMPTY;
import static io.github.jedisfailover.internal.monitor.core.TestGroup.FOREIGN;
import static io.github.jedisfailover.internal.monitor.core.TestGroup.FROM_AOF;
import static io.github.jedisfailover.internal.monitor.core.TestNode.OUTSIDER;
import static io.github.jedisfailover.internal.monitor.core.TestNode.runId;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Startup;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The configured nodes are host names, whose addresses change. */
class HostNameSeedsTest {
  private static final NodeAddress MOVED = new NodeAddress("10.0.0.12", 7000);

  /** A server that the tables alone would accept as master (row 5) or overwrite (row E). */
  private static final Data FOREIGN_AOF =
      new Data("foreign", 9, false, 0, "", 0, new Startup(true, 500, 3_600));

  private final Map<NodeAddress, NodeAddress> names = new TreeMap<>();
  private TestGroup g = new TestGroup(TestGroup.SETTINGS, TestGroup.NO_STATE, true, Departures.ALL);

  @BeforeEach
  void start() {
    TestGroup.NODES.forEach(node -> names.put(nameOf(node), node));
    g.watch(seeds(), names);
    g.run(2_500);
  }

  private static NodeAddress nameOf(NodeAddress node) {
    return new NodeAddress("redis-" + TestGroup.NODES.indexOf(node), node.port());
  }

  /** A name that does not resolve keeps its first address in the list. */
  private List<NodeAddress> seeds() {
    return TestGroup.NODES.stream().map(node -> names.getOrDefault(nameOf(node), node)).toList();
  }

  private void lookUp() {
    g.script.give(new CoreInput.Seeds(GROUP, seeds(), names));
  }

  /** The node restarts from its append-only file at another address. */
  private void move(NodeAddress node) {
    g.script.listed = g.script.listed.stream().filter(other -> !other.equals(node)).toList();
    g.script.reportMaster.add(MOVED);
    g.script.data.put(MOVED, FROM_AOF);
    names.put(nameOf(node), MOVED);
  }

  /** Another server takes the node's address while the monitor is stopped. */
  private void moveWhileStopped(NodeAddress node) {
    g = g.restartMonitor();
    move(node);
    g.script.reportMaster.add(node);
    g.script.restarts.put(node, 1);
    g.script.data.put(node, FOREIGN_AOF);
  }

  @Test
  void aNodeWhoseNameMovesStaysAMember() {
    g.disconnect(REPLICA_1);
    move(REPLICA_1);
    lookUp();
    g.runConfirmed(5_000, 0, MASTER);
    assertThat(g.demoted()).containsOnly(MOVED);
    assertThat(g.storedGroup().replicas()).containsExactlyInAnyOrder(MOVED, REPLICA_2);
    assertThat(g.storedGroup().nodes().names()).isEqualTo(names);
  }

  @Test
  void aForeignServerAtAReplicasPreviousAddressIsNotOverwritten() {
    move(REPLICA_1);
    lookUp();
    g.restartAsMaster(REPLICA_1, FOREIGN_AOF);
    g.runConfirmed(20_000, 0, MASTER);
    assertThat(g.demoted()).containsOnly(MOVED);
    assertThat(g.storedGroup().replicas()).doesNotContain(REPLICA_1);
  }

  @Test
  void aReplicasNameThatMovedWhileTheMonitorWasStoppedIsFollowed() {
    moveWhileStopped(REPLICA_1);
    g.watch(seeds(), names);
    g.runConfirmed(20_000, 0, MASTER);
    assertThat(g.demoted()).containsOnly(MOVED);
  }

  @Test
  void aForeignServerAtTheMastersPreviousAddressIsNeitherUsedNorOverwritten() {
    g.disconnect(MASTER);
    move(MASTER);
    lookUp();
    g.script.listed = List.of();
    g.restartMaster(FOREIGN_AOF);
    assertMasterMovesAndForeignServerIsIgnored();
  }

  @Test
  void aMastersNameThatMovedWhileTheMonitorWasStoppedIsFollowed() {
    moveWhileStopped(MASTER);
    g.script.listed = List.of();
    g.cutReplicationLinks();
    g.watch(seeds(), names);
    assertMasterMovesAndForeignServerIsIgnored();
  }

  private void assertMasterMovesAndForeignServerIsIgnored() {
    g.runConfirmed(1_500, 0, MASTER);
    assertThat(g.clientsWait()).isTrue();
    g.elect(1);
    assertThat(g.storedGroup().master()).isEqualTo(MOVED);
    g.runConfirmed(20_000, 1, MOVED);
    assertThat(g.promoted()).isEmpty();
    assertThat(g.demoted()).containsOnly(REPLICA_1, REPLICA_2);
    assertThat(g.script.all(CoreAction.PublishTopology.class))
        .extracting(CoreAction.PublishTopology::process)
        .doesNotContain(MasterProcess.of(runId(MASTER, 1)));
  }

  @Test
  void aRunningReplicaIsPromotedEvenIfItsNameDoesNotResolve() {
    names.remove(nameOf(REPLICA_1));
    lookUp();
    g.run(5_000);
    g.loseMaster();
    g.elect(1);
    assertThat(g.promoted()).containsExactly(REPLICA_1);
  }

  @Test
  void anUnknownServerIsLeftAloneUntilTheNameResolvesToItAgain() {
    names.remove(nameOf(REPLICA_1));
    g.script.listed = List.of(REPLICA_2);
    lookUp();
    g.restartAsMaster(REPLICA_1, FROM_AOF);
    g.runConfirmed(20_000, 0, MASTER);
    assertThat(g.demoted()).isEmpty();

    names.put(nameOf(REPLICA_1), REPLICA_1);
    lookUp();
    g.runConfirmed(5_000, 0, MASTER);
    assertThat(g.demoted()).containsOnly(REPLICA_1);
  }

  @Test
  void aNodeStaysAMemberIfItsNameDoesNotResolveBeforeItMoves() {
    g.disconnect(REPLICA_1);
    names.remove(nameOf(REPLICA_1));
    lookUp();
    g.run(10_000);
    move(REPLICA_1);
    lookUp();
    g.runConfirmed(5_000, 0, MASTER);
    assertThat(g.demoted()).containsOnly(MOVED);
  }

  /** The node moves while the monitor is running. */
  private void leave(NodeAddress node) {
    g.disconnect(node);
    move(node);
    g.script.listed = List.of();
    lookUp();
  }

  @Test
  void aForeignServerAtTheMastersPreviousAddressIsNotUsedAfterAMonitorRestart() {
    leave(MASTER);
    g.restartMaster(FOREIGN_AOF);
    g = g.restartMonitor();
    g.watch(seeds(), names);
    g.runConfirmed(3_000, 0, MASTER);
    assertThat(g.script.process()).isNotEqualTo(MasterProcess.of(runId(MASTER, 1)));
  }

  @Test
  void aForeignServerAtAReplicasPreviousAddressIsNotOverwrittenAfterAMonitorRestart() {
    leave(REPLICA_1);
    g.restartAsMaster(REPLICA_1, FOREIGN_AOF);
    g = g.restartMonitor();
    g.watch(seeds(), names);
    g.runConfirmed(20_000, 0, MASTER);
    assertThat(g.demoted()).doesNotContain(REPLICA_1);
  }

  @Test
  void aForeignServerThatStartedEmptyAtTheMastersPreviousAddressIsNotOverwritten() {
    leave(MASTER);
    g.restartMaster(EMPTY);
    g.run(500);
    g.script.data.put(MASTER, FOREIGN);
    g.elect(1);
    g.promote(REPLICA_1);
    g.runConfirmed(20_000, 1, REPLICA_1);
    assertThat(g.script.events()).contains("+switch-master");
    assertThat(g.demoted()).doesNotContain(MASTER);
  }

  @Test
  void theReplicaOfAForeignServerAtTheMastersPreviousAddressIsNeitherPromotedNorOverwritten() {
    leave(MASTER);
    g.script.listed = List.of(OUTSIDER);
    g.script.data.put(OUTSIDER, FOREIGN_AOF);
    g.script.offsets.put(OUTSIDER, 9_000L);
    g.restartMaster(FOREIGN_AOF);
    g.run(1_500);
    g.elect(1);
    assertThat(g.promoted()).containsExactly(REPLICA_1);
    assertThat(g.storedGroup().replicas()).doesNotContain(OUTSIDER);
  }

  @Test
  void anOutdatedDnsAnswerDoesNotAdmitAForeignServerWhenTheNodeFails() {
    move(REPLICA_1);
    g.script.data.put(MOVED, FOREIGN_AOF);
    lookUp();
    g.run(1_000);
    g.disconnect(REPLICA_1);
    g.runConfirmed(20_000, 0, MASTER);
    assertThat(g.demoted()).isEmpty();
    assertThat(g.storedGroup().nodes().names()).containsEntry(nameOf(REPLICA_1), REPLICA_1);
  }

  @Test
  void aMasterThatReturnsEmptyAtANewAddressIsReplacedAndShownOnce() {
    g.loseMaster();
    move(MASTER);
    g.script.data.put(MOVED, EMPTY);
    lookUp();
    g.run(500);
    assertThat(g.pointedTo(CoreAction.Detach.NOBODY)).containsOnly(REPLICA_1, REPLICA_2);
    assertThat(g.script.published().nodes()).hasSize(3);
    g.elect(1);
    assertThat(g.promoted()).containsExactly(REPLICA_1);
  }

  @Test
  void aMasterThatWaitsForItsRoleAtANewAddressIsPromotedAfterAllHaveRestarted() {
    g.disconnect(MASTER);
    move(MASTER);
    g.script.reportMaster.remove(MOVED);
    for (NodeAddress node : List.of(REPLICA_1, REPLICA_2, MOVED)) {
      g.script.strays.put(node, CoreAction.Detach.NOBODY);
      g.script.linkDown.put(node, -1L);
      g.restart(node, FROM_AOF);
    }
    g.script.offsets.put(REPLICA_1, 9_000L);
    g.script.data.put(MOVED, new Data("own", 7, false, 0, "", 0, FROM_AOF.startup()));
    lookUp();
    g.run(1_500);
    g.elect(1);
    assertThat(g.promoted()).containsExactly(MOVED);
  }

  @Test
  void theNameMovesInTheSameStepAsTheMaster() {
    g.loseMaster();
    move(MASTER);
    lookUp();
    g.run(500);
    g.stand();
    g.receiveVote(1);
    g.run(200);
    assertThat(g.storedGroup().master()).isEqualTo(MOVED);
    assertThat(g.storedGroup().nodes().names()).isEqualTo(names);
    assertThat(g.script.published().nodes()).hasSize(3);
  }

  @Test
  void withTlsTheIpAddressOfANamedReplicaIsNotStoredAsAnotherNode() {
    g = new TestGroup(TestGroup.SETTINGS, TestGroup.NO_STATE, true, Departures.ALL);
    NodeAddress name = nameOf(REPLICA_1);
    g.script.data.put(name, TestGroup.SYNCED);
    g.script.give(new CoreInput.HostResolved(name.host(), REPLICA_1.host()));
    g.watch(List.of(MASTER, name, REPLICA_2), Map.of());
    g.run(2_500);
    g.script.linkDown.put(name, 0L);
    g.script.info(name);
    g.disconnect(name);
    g.script.silent.add(MOVED); // The certificate is not valid for this address.
    g.script.listed = List.of(MOVED, REPLICA_2);
    g.run(5_000);
    g.script.give(new CoreInput.HostResolved(name.host(), MOVED.host()));
    g.script.linkDown.clear();
    g.restart(name, TestGroup.SYNCED);
    g.run(5_000);
    assertThat(g.storedGroup().replicas()).containsExactlyInAnyOrder(name, REPLICA_2);
  }

  @Test
  void aMasterIsRecognizedAtThePreviousAddressOfAReplica() {
    g.loseMaster();
    g.disconnect(REPLICA_2);
    move(REPLICA_2);
    names.put(nameOf(MASTER), REPLICA_2);
    lookUp();
    g.run(500);
    g.restartAsMaster(REPLICA_2, FROM_AOF);
    g.run(1_500);
    g.elect(1);
    assertThat(g.storedGroup().master()).isEqualTo(REPLICA_2);
  }

  @Test
  void aMasterIsRecognizedByItsNameWithADomain() {
    g.loseMaster();
    move(MASTER);
    g = g.restartMonitor();
    Map<NodeAddress, NodeAddress> qualified = new TreeMap<>();
    names.forEach(
        (name, at) -> qualified.put(new NodeAddress(name.host() + ".shop", name.port()), at));
    g.watch(seeds(), qualified);
    g.run(2_500);
    g.elect(1);
    assertThat(g.storedGroup().master()).isEqualTo(MOVED);
  }

  @Test
  void theMasterDropsItsConnectionToAReplicasPreviousAddressOnce() {
    g.disconnect(REPLICA_1);
    move(REPLICA_1);
    g.script.listed = List.of(REPLICA_1, REPLICA_2);
    lookUp();
    g.run(5_000);
    assertThat(g.script.all(CoreAction.DropReplica.class))
        .extracting(CoreAction.DropReplica::replica)
        .containsExactly(REPLICA_1);
    assertThat(g.script.published().nodes()).hasSize(3);
  }

  @Test
  void aLeaderOfNodeElectionDoesNotGuessThatAReplicaHasMoved() {
    Script leader = Script.elected();
    TestGroup.NODES.forEach(node -> leader.data.put(node, TestGroup.SYNCED));
    leader.give(new CoreInput.Watch(TestGroup.SETTINGS, MASTER, seeds(), true, names));
    leader.run(2_500);
    leader.silent.add(REPLICA_1);
    leader.give(new CoreInput.LinkDown(Script.redis(REPLICA_1), "reset"));
    leader.run(500);
    leader.data.put(MOVED, FROM_AOF);
    leader.listed = List.of(MOVED, REPLICA_2);
    leader.run(2_000);
    assertThat(leader.published().nodes()).extracting(NodeView::address).contains(REPLICA_1, MOVED);
  }

  @Test
  void aReplicaThatRejoinsBeforeItsNameMovesIsShownOnce() {
    g.disconnect(REPLICA_1);
    g.run(500);
    g.script.data.put(MOVED, FROM_AOF);
    g.script.listed = List.of(MOVED, REPLICA_2);
    g.run(2_000);
    assertThat(g.script.published().nodes())
        .extracting(NodeView::address)
        .containsExactlyInAnyOrder(MASTER, MOVED, REPLICA_2);
  }
}
