package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import io.github.jedisfailover.internal.monitor.election.identity.AddressRepair;
import io.github.jedisfailover.internal.monitor.election.identity.Lookup;
import io.github.jedisfailover.internal.monitor.election.identity.NodeMap;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients reach the nodes through forwarded ports. {@link RouteCheck} watches the record. */
@Tag("slow")
class PrivateRouteSimulationTest {
  private static final NodeAddress PORT = new NodeAddress("127.0.0.1", 7_002);

  @Test
  void anotherClientCountsAMemberThatHasJustJoinedThroughAForwardedPort() {
    Scene.play(
        3,
        s -> {
          s.world.tunnels = Tunnels.PUBLISHED_PORTS;
          SimClient founder = s.startLeader();
          SimNode added = s.world.addNode(null);
          added.start(0);
          founder.configure(s.world.names());
          s.await("it is a member", () -> added.hasValidRegister() && s.members().contains(added));
          s.stop(founder);
          s.crash(s.node(2));
          s.world.tunnels = Tunnels.NONE;
          SimClient inside = s.startClient();
          s.await("the other client leads", () -> inside.status.leads());
          s.node(2).start(0);
        });
  }

  /** The latency decides which of a node's two addresses carries the founder's connection. */
  @ParameterizedTest
  @ValueSource(ints = {1, 3, 10})
  void theFirstRecordLabelsEachMemberOfAFounderWithTwoRoutes(int latency) {
    Scene.play(
        new Setup(5, 0, Scene.DOWN_AFTER, latency, NodeData.AOF, true, true, ""),
        s -> {
          s.world.tunnels = new Tunnels(7_000, true, false);
          s.startClient();
          s.await("the first commit", () -> s.world.records.committed != null);
          assertThat(s.world.records.committed.labels()).hasSize(5);
        });
  }

  @Test
  void anotherClientCountsAMemberThatHasNotReceivedItsLabel() {
    Scene.play(
        3,
        s -> {
          s.world.tunnels = Tunnels.PUBLISHED_PORTS;
          SimClient founder = s.startClient();
          s.await("it is elected", () -> founder.status.leads());
          s.await("the first commit", () -> s.world.records.committed != null);
          s.stop(founder);
          s.clock.run(100);
          s.node(2).setting = Register.parse(s.node(2).setting).withLabel("").text();
          s.crash(s.node(1));
          s.world.tunnels = Tunnels.NONE;
          SimClient inside = s.startClient();
          s.await("the other client leads", () -> inside.status.leads());
          s.node(1).start(0);
        });
  }

  @Test
  void aRestartedNodeOnTheLeadersHostKeepsItsAddress() {
    Scene.play(
        3,
        1,
        s -> {
          SimClient first = s.startLeader();
          s.stop(first);
          s.clock.run(3_000);
          s.world.tunnels = new Tunnels(7_000, true, true);
          SimClient local = s.startClient();
          s.await("the local client leads", () -> local.status.leads());
          s.clock.run(1_000);
          s.crash(s.node(0));
          s.await("a replica is promoted", () -> s.world.master() != s.node(0));
          s.clock.run(500);
          s.node(0).start(0);
          s.await("it replicates again", () -> s.node(0).replication.up);
          assertThat(s.world.routes.recordedRoutes()).isEmpty();
        });
  }

  /** The leader cannot tell which replica the master lists until it reaches that replica again. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFailoverWithCopiesCountsAReplicaWithTwoAddressesOnce(boolean direct) {
    Scene.play(
        3,
        1,
        s -> {
          s.world.tunnels = new Tunnels(7_000, direct, false);
          SimClient first = s.startLeader();
          s.stop(first);
          s.clock.run(3_000);
          SimClient second = s.startClient();
          s.cut(second, s.node(1));
          s.await("the second client leads", () -> second.status.leads());
          s.clock.run(1_000);
          s.crash(s.node(0));
          List.of(second, s.node(1)).forEach(Host::mend);
          s.await("a replica is promoted", () -> s.world.master() != s.node(0));
          s.node(0).start(0);
        });
  }

  /**
   * The leader cannot tell a move from a forwarded port, so the record keeps the former address.
   * The test ends at the command, because the other checks identify nodes by that address.
   */
  @Test
  void aReplicaIsNotSentToTheFormerAddressOfAMasterBehindAForwardedPort() {
    Scene s =
        new Scene(
            new Setup(
                3,
                0,
                Scene.DOWN_AFTER,
                1,
                NodeData.AOF,
                true,
                true,
                "",
                Setup.Naming.WITHOUT_ROLE));
    SimClient inside = s.startLeader();
    s.clock.run(2_000);
    s.stop(inside);
    s.world.tunnels = Tunnels.PUBLISHED_PORTS;
    SimClient outside = s.startClient();
    s.await("the client outside leads", () -> outside.status.leads());
    s.crash(s.node(1));
    SimNode moved = new Moves(s.world).move(s.node(1), s.world.addVacancy());
    moved.start(0);
    outside.configure(s.world.names());
    s.await("it replicates again", () -> moved.replication.up);
    s.clock.run(2_000);

    s.switchOver(outside, s.node(1));
    s.await("the master has stepped down", () -> !s.node(0).isMaster());

    assertThat(s.node(0).replication.master).isEqualTo(moved.address);
  }

  @Test
  void anEarlierProcessAtTheServersAddressDoesNotPreventARepair() {
    SimNode node = recordedNode();
    ElectionRecord record = recordedByPort(node, "e".repeat(40));

    ElectionRecord repaired =
        AddressRepair.apply(record, AddressRepair.possible(record, Map.of(PORT, node.address)));

    assertThat(repaired.members().all()).contains(node.address);
    assertThat(repaired.addressOf(node.runId)).contains(node.address);
  }

  /** The core merges two addresses only if it reaches the process at both. */
  @Test
  void aProcessThatIsRecordedTwiceIsReachedAtBothAddresses() {
    SimNode node = recordedNode();
    Lookup lookup =
        new Lookup(new CoreInput.Seeds(Setup.GROUP, List.of(node.address), Map.of()), Map.of());
    NodeReport report =
        new NodeReport(node.address, node.info(), Register.parse(node.setting), node.address);

    NodeMap map =
        new NodeMap(
            lookup, recordedByPort(node, node.runId), List.of(report), null, new NodeMap(lookup));

    assertThat(List.of(map.route(PORT), map.route(node.address)))
        .containsOnly(Optional.of(node.address));
  }

  private static SimNode recordedNode() {
    Scene s = new Scene(new Setup(3, 0, Scene.DOWN_AFTER, 1, NodeData.AOF, true, true, ""));
    s.startLeader();
    s.clock.run(1_000);
    return s.node(2);
  }

  /**
   * The node's record with a port as the member, and with this process at the node's own address.
   */
  private static ElectionRecord recordedByPort(SimNode node, String runId) {
    ElectionRecord routed =
        AddressRepair.apply(Register.parse(node.setting).record(), Map.of(node.address, PORT));
    GroupRecord known = routed.group().nodes().record();
    Map<NodeAddress, GroupRecord.Member> members = new TreeMap<>(known.members());
    members.put(node.address, new GroupRecord.Member(runId, GroupRecord.Role.FORMER, false));
    GroupRecord both = new GroupRecord(known.runId(), known.replicationId(), true, members);
    PersistentState.Group group =
        routed.group().with(new PersistentState.Nodes(both, Set.of(), "", 1, Map.of(), Set.of()));
    return routed.with(new PersistentState(routed.groupId(), 0, List.of(group)));
  }

  /** The replicas name the master's own address, and the operator names its port. */
  @ParameterizedTest
  @ValueSource(ints = {1, 3, 10})
  void aFirstMasterIsSettledThroughItsForwardedPort(int latency) {
    Scene.play(
        new Setup(5, 2, 1_000, latency, 1, true, true, ""),
        s -> {
          s.crash(s.node(0));
          s.node(0).start(0);
          s.world.tunnels = new Tunnels(7_000, true, false);
          SimClient operator = s.startClient();
          s.clock.run(3_000);
          NodeAddress port = operator.tunnels.routes(s.world, s.world.addresses()).get(0);
          operator.feed(new ElectionInput.Operator(1, new Order.Settle(Setup.GROUP, port)));
          s.await("it is settled", () -> !operator.answers.isEmpty());
        });
  }
}
