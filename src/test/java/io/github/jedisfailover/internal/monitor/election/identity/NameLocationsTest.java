package io.github.jedisfailover.internal.monitor.election.identity;

import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.B;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.C;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.D;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.NAME_B;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.NAME_C;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.group;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class NameLocationsTest {
  static Stream<Arguments> location() {
    return Stream.of(
        argumentSet("DNS decides while no process answers", named().resolves(NAME_B, D), D),
        argumentSet(
            "the label overrides an outdated answer",
            named().resolves(NAME_B, B).seesRestarted(D, 'e', 'b'),
            D),
        argumentSet(
            "the label locates a name that does not resolve",
            named().lastResolved(NAME_B, B).seesRestarted(D, 'e', 'b'),
            D),
        argumentSet(
            "the label locates another client's name", named().seesRestarted(D, 'e', 'b'), D),
        argumentSet(
            "DNS decides between running processes",
            named().resolves(NAME_B, D).sees(B, 'b', B).sees(D, 'd', D),
            D),
        argumentSet("nowhere: the name does not resolve", named().lastResolved(NAME_B, B), null),
        argumentSet(
            "nowhere: the answer leads to another node",
            named().resolves(NAME_B, B).seesRestarted(B, 'e', 'c'),
            null),
        argumentSet(
            "nowhere: the answer leads to another group",
            named().resolves(NAME_B, B).seesRestarted(B, 'e', 'f', "4567"),
            null),
        argumentSet(
            "nowhere: an unrecorded name is a private route",
            group().resolves(NAME_B, D).sees(D, 'b', B),
            null));
  }

  private static SeenGroup named() {
    return group().label('b', B, NAME_B).label('c', C, NAME_C);
  }

  @ParameterizedTest
  @MethodSource
  void location(SeenGroup seen, NodeAddress expected) {
    assertThat(seen.map().sharedSeeds().names().get(NAME_B)).isEqualTo(expected);
  }
}
