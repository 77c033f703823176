package io.github.jedisfailover.internal.monitor.election.identity;

import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.A;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.B;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.C;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.D;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.NAME_B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class AddressChoiceTest {
  private static SeenGroup group() {
    return SeenGroup.group().label('b', B, NAME_B);
  }

  static Stream<Arguments> serverAtAnotherAddress() {
    return Stream.of(
        argumentSet("the recorded run ID", group().sees(D, 'b', D), true),
        argumentSet("this group's label", group().seesRestarted(D, 'x', 'b'), true),
        argumentSet("the address in the record", group().sees(B, 'x', B), true),
        argumentSet("an unknown server", group().sees(D, 'x', D), false),
        argumentSet("another group's label", group().seesRestarted(D, 'x', 'b', "4567"), false),
        argumentSet("another node of the group", group().sees(C, 'c', C), false));
  }

  @ParameterizedTest
  @MethodSource
  void serverAtAnotherAddress(SeenGroup seen, boolean accepted) {
    assertThat(AddressChoice.of(seen.record()).accepts(NAME_B, seen.reports.get(0)))
        .isEqualTo(accepted);
  }

  @Test
  void theRecordOfMostServersApplies() {
    SeenGroup seen =
        group()
            .seesRestarted(D, 'x', 'b', "4567")
            .seesRestarted(A, 'y', 'a')
            .seesRestarted(C, 'z', 'c');

    assertThat(AddressChoice.among(seen.reports, "orders", 2))
        .contains(AddressChoice.of(seen.record()));
    assertThat(AddressChoice.among(seen.reports, "other", 1)).isEmpty();
    assertThat(AddressChoice.among(seen.reports, "orders", 3)).isEmpty();
  }
}
