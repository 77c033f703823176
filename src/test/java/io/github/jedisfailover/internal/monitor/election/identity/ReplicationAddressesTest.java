package io.github.jedisfailover.internal.monitor.election.identity;

import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.A;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.B;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.C;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.D;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.NAME_B;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.PORT;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.group;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.wire.InfoParser;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ReplicationAddressesTest {
  private static final NodeAddress NAME = new NodeAddress("redis-a", 6379);
  private static final Consumer<ReplicationAddresses> NOTHING = known -> {};

  /** Each row has the master's recorded and own address, and what the leader has learned. */
  static Stream<Arguments> candidatesForAReplica() {
    return Stream.of(
        argumentSet("the recorded address comes first", A, D, NOTHING, List.of(A, D)),
        argumentSet("a link proves the master's own address", A, D, link(A, D), List.of(D, A)),
        argumentSet(
            "a link proves the recorded address behind NAT", A, D, link(A, A), List.of(A, D)),
        argumentSet("a link to another replica proves nothing", A, A, link(A, B), List.of(A)),
        argumentSet("a forwarded port is omitted", PORT, A, NOTHING, List.of(A)),
        argumentSet(
            "servers on one machine use loopback", PORT, PORT, link(PORT, PORT), List.of(PORT)),
        argumentSet(
            "an announced address precedes the own one",
            PORT,
            A,
            announces(PORT, D),
            List.of(D, A)),
        argumentSet("the replica's own address is omitted", A, B, NOTHING, List.of(A)),
        argumentSet("no address is left", PORT, B, NOTHING, List.of()));
  }

  private static Consumer<ReplicationAddresses> link(NodeAddress master, NodeAddress peer) {
    return known -> known.linked(C, C, peer, master);
  }

  private static Consumer<ReplicationAddresses> announces(NodeAddress master, NodeAddress address) {
    return known -> known.announces(master, address.host(), 0);
  }

  @ParameterizedTest
  @MethodSource
  void candidatesForAReplica(
      NodeAddress master,
      NodeAddress own,
      Consumer<ReplicationAddresses> learned,
      List<NodeAddress> expected) {
    ReplicationAddresses known = connected(master, own);
    learned.accept(known);
    assertThat(known.candidates(master, B)).isEqualTo(expected);
  }

  @Test
  void aLoopbackRouteNeverReplacesANetworkAddress() {
    NodeAddress loopback = new NodeAddress("127.0.1.1", A.port());
    ReplicationAddresses known = connected(A, A);

    announces(A, loopback).accept(known);
    assertThat(known.mayReplace(A, loopback)).isFalse();

    announces(A, D).accept(known);
    assertThat(known.mayReplace(A, D)).isTrue();
  }

  static Stream<Arguments> masterThatAReplicaReports() {
    return Stream.of(
        argumentSet("a recorded address stays", D, A, A),
        argumentSet("the master's own address is translated", D, D, A),
        argumentSet("an unknown address stays", A, D, D),
        argumentSet("loopback on another host is not the master's", PORT, PORT, PORT));
  }

  @ParameterizedTest
  @MethodSource
  void masterThatAReplicaReports(NodeAddress own, NodeAddress reported, NodeAddress expected) {
    InfoReport info = SeenGroup.report(B, 'b', B).info().withAddresses(reported, List.of());
    assertThat(connected(A, own).translate(B, info).masterAddress()).isEqualTo(expected);
  }

  static Stream<Arguments> candidatesForANamedMaster() {
    return Stream.of(
        argumentSet("its own address precedes the name", A, NOTHING, List.of(A, NAME)),
        argumentSet("a direct link changes nothing", A, link(NAME, A), List.of(A, NAME)),
        argumentSet("a chained replica changes nothing", A, link(NAME, B), List.of(A, NAME)),
        argumentSet("the name leads to a proxy or NAT", D, NOTHING, List.of(NAME, D)),
        argumentSet("only the servers use a proxy", A, link(NAME, D), List.of(NAME, D)));
  }

  @ParameterizedTest
  @MethodSource
  void candidatesForANamedMaster(
      NodeAddress own, Consumer<ReplicationAddresses> learned, List<NodeAddress> expected) {
    ReplicationAddresses known = named(own);
    learned.accept(known);
    assertThat(known.candidates(NAME, NAME_B)).isEqualTo(expected);
  }

  @Test
  void aRemoteReplicaGetsTheNameOfAMasterThatResolvesToLoopbackOnItsOwnHost() {
    NodeAddress own = new NodeAddress("127.0.1.1", 6379);
    SeenGroup view = group().lastResolved(NAME, own).lastResolved(NAME_B, B);
    ReplicationAddresses known = new ReplicationAddresses(view::lookup, view::map);
    known.connected(SeenGroup.report(NAME, 'a', own), NAME);
    known.connected(SeenGroup.report(NAME_B, 'b', B), NAME_B);
    assertThat(known.candidates(NAME, NAME_B)).containsExactly(NAME);
  }

  @Test
  void aReusedAddressStandsForTheNodeThatHasItNow() {
    SeenGroup view = group().lastResolved(NAME, A).lastResolved(NAME_B, A);
    ReplicationAddresses known = new ReplicationAddresses(view::lookup, view::map);
    InfoReport info = SeenGroup.report(C, 'c', C).info().withAddresses(A, List.of());
    known.connected(SeenGroup.report(NAME, 'a', A), NAME);
    known.connected(SeenGroup.report(NAME_B, 'b', A), NAME_B);
    assertThat(known.translate(C, info).masterAddress()).isEqualTo(NAME_B);

    known.connected(SeenGroup.report(NAME, 'd', A), NAME);
    assertThat(known.translate(C, info).masterAddress()).isEqualTo(NAME);
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.4,  6379, down, ours,  true",
    "10.0.0.4,  6379, up,   ours,  true",
    "10.0.0.4,  6379, down, other, false",
    "10.0.0.2,  6379, down, ours,  false",
    "127.0.0.1, 1,    down, ours,  false"
  })
  void theReplicationIdIdentifiesAFormerAddressOfANamedMaster(
      String host, int port, String link, String id, boolean expected) {
    InfoReport replica =
        InfoParser.parse(
            String.join(
                "\r\n",
                "role:slave",
                "master_host:" + host,
                "master_port:" + port,
                "master_link_status:" + link,
                "master_replid:" + id));
    assertThat(named(A).usesFormerAddress(replica, NAME, "ours")).isEqualTo(expected);
  }

  private static ReplicationAddresses named(NodeAddress own) {
    SeenGroup view = group().lastResolved(NAME, A).lastResolved(NAME_B, B);
    ReplicationAddresses known = new ReplicationAddresses(view::lookup, view::map);
    known.connected(SeenGroup.report(NAME, 'a', own), NAME);
    known.connected(SeenGroup.report(NAME_B, 'b', B), NAME_B);
    known.connected(SeenGroup.report(C, 'c', C), C);
    return known;
  }

  private static ReplicationAddresses connected(NodeAddress master, NodeAddress own) {
    ReplicationAddresses known = new ReplicationAddresses(group()::lookup, group()::map);
    known.connected(SeenGroup.report(master, 'a', own), master);
    known.connected(SeenGroup.report(B, 'b', B), B);
    known.connected(SeenGroup.report(C, 'c', C), C);
    return known;
  }
}
