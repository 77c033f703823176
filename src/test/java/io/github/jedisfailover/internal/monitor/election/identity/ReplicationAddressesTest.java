package io.github.jedisfailover.internal.monitor.election.identity;

import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.A;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.B;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.C;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.D;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.PORT;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.group;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ReplicationAddressesTest {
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

  private static ReplicationAddresses connected(NodeAddress master, NodeAddress own) {
    ReplicationAddresses known = new ReplicationAddresses(group()::lookup, group()::map);
    known.connected(SeenGroup.report(master, 'a', own), master);
    known.connected(SeenGroup.report(B, 'b', B), B);
    known.connected(SeenGroup.report(C, 'c', C), C);
    return known;
  }
}
