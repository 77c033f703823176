package io.github.jedisfailover.internal.monitor.election.identity;

import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.A;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.B;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.C;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.D;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.PORT;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.group;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class NodeMapTest {
  static Stream<Arguments> route() {
    return Stream.of(
        argumentSet("a node is reached at its recorded address", reaches(B, 'b', B), B, B),
        argumentSet("an unknown address is tried as it is", group(), D, D),
        argumentSet("the run ID identifies a forwarded port", reaches(PORT, 'b', null), B, PORT),
        argumentSet(
            "the label identifies a restarted node",
            group().label('b', B).configure(PORT).seesRestarted(PORT, 'e', 'b'),
            B,
            PORT),
        argumentSet(
            "the server's own address identifies an unlabelled node",
            reaches(PORT, 'e', B),
            B,
            PORT),
        argumentSet(
            "the earlier route identifies an unlabelled node",
            reaches(PORT, 'e', null).after(reaches(PORT, 'b', B)),
            B,
            PORT),
        argumentSet(
            "a node that is down keeps its route",
            group().configure(PORT).after(reaches(PORT, 'b', B)),
            B,
            PORT),
        argumentSet(
            "a configured recorded address takes precedence",
            reaches(PORT, 'b', B).configure(B).sees(B, 'b', B),
            B,
            B),
        argumentSet("a new node joins under its own address", reaches(PORT, 'd', D), D, PORT),
        argumentSet(
            "a member's own address leads to its recorded port",
            reaches(PORT, 'd', D).member(PORT, 'd'),
            D,
            PORT),
        argumentSet(
            "another node's route is usable if the record does not claim it",
            reaches(D, 'b', B),
            D,
            D),
        argumentSet(
            "a process that is recorded by a port and by its address has both",
            reaches(B, 'b', B).member(PORT, 'b').dropMember(B),
            B,
            B),
        argumentSet(
            "no route: the master's address leads to a replica", reaches(A, 'b', B), A, null),
        argumentSet("no route: the address is a private port", reaches(PORT, 'b', B), PORT, null),
        argumentSet(
            "no route: the address belongs to another process", reaches(C, 'b', B), C, null),
        argumentSet(
            "no route: the address belongs to another label",
            reaches(D, 'b', B).label('d', D),
            D,
            null));
  }

  private static SeenGroup reaches(NodeAddress route, char process, NodeAddress own) {
    return group().configure(route).sees(route, process, own);
  }

  @ParameterizedTest
  @MethodSource
  void route(SeenGroup seen, NodeAddress address, NodeAddress expected) {
    assertThat(seen.map().route(address)).isEqualTo(Optional.ofNullable(expected));
  }
}
