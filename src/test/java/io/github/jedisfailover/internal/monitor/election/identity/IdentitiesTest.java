package io.github.jedisfailover.internal.monitor.election.identity;

import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.B;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.D;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.NAME_B;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.NAME_C;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.PORT;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.group;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class IdentitiesTest {
  static Stream<Arguments> labelOfTheFirstProcess() {
    return Stream.of(
        argumentSet(
            "a restarted process keeps its label", labelled().seesRestarted(D, 'e', 'b'), id('b')),
        argumentSet(
            "the record names a process before its label arrives",
            labelled().sees(B, 'b', B),
            id('b')),
        argumentSet("a new process has no label", labelled().sees(B, 'e', B), ""),
        argumentSet(
            "the recorded process keeps its label beside a clone",
            labelled().sees(B, 'b', B).seesRestarted(D, 'e', 'b'),
            id('b')),
        argumentSet(
            "a clone of a running process has no label",
            labelled().seesRestarted(D, 'e', 'b').sees(B, 'b', B),
            ""),
        argumentSet(
            "neither of two restarted clones keeps the label",
            labelled().seesRestarted(B, 'e', 'b').seesRestarted(D, 'f', 'b'),
            ""),
        argumentSet(
            "two routes to one process are no clones",
            labelled().seesRestarted(B, 'e', 'b').seesRestarted(PORT, 'e', 'b'),
            id('b')));
  }

  @ParameterizedTest
  @MethodSource
  void labelOfTheFirstProcess(SeenGroup seen, String expected) {
    assertThat(identities(seen).label(seen.reports.get(0))).isEqualTo(expected);
  }

  static Stream<Arguments> rejection() {
    return Stream.of(
        argumentSet("a recorded process is accepted", labelled().sees(B, 'b', B), ""),
        argumentSet(
            "a configured address needs no label", labelled().configure(B).sees(B, 'e', B), ""),
        argumentSet("a node that never saved a label needs none", group().sees(B, 'e', B), ""),
        argumentSet(
            "another group's label is rejected",
            labelled().seesRestarted(B, 'e', 'b', "4567"),
            ".*another group"),
        argumentSet(
            "a stranger at a labelled address is rejected",
            labelled().sees(B, 'e', B),
            ".*no election state.*"),
        argumentSet(
            "a member's name that leads to another node is rejected",
            group()
                .member(NAME_C, 'c')
                .label('b', NAME_B)
                .configure(NAME_B, NAME_C)
                .seesRestarted(NAME_C, 'e', 'b'),
            ".*Check DNS"));
  }

  @ParameterizedTest
  @MethodSource
  void rejection(SeenGroup seen, String expected) {
    assertThat(identities(seen).whyRejected(seen.reports.get(0))).matches(expected);
  }

  private static SeenGroup labelled() {
    return group().label('b', B);
  }

  private static Identities identities(SeenGroup seen) {
    return new Identities(seen.record(), seen.reports, seen.lookup());
  }
}
