package io.github.jedisfailover.internal.monitor.election.identity;

import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.B;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.C;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.NAME_B;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.NAME_C;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.group;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class LookupTest {
  static Stream<Arguments> leadsToTheAddress() {
    return Stream.of(
        argumentSet("it is configured", group().configure(B), true),
        argumentSet("a name resolves to it", group().resolves(NAME_B, B), true),
        argumentSet("its name no longer resolves", group().lastResolved(NAME_B, B), false),
        argumentSet(
            "another name has taken it over",
            group().lastResolved(NAME_B, B).resolves(NAME_C, B),
            true),
        argumentSet("it is not configured", group().configure(C), false));
  }

  @ParameterizedTest
  @MethodSource
  void leadsToTheAddress(SeenGroup seen, boolean expected) {
    assertThat(seen.lookup().leadsTo(B)).isEqualTo(expected);
  }
}
