package io.github.jedisfailover.internal.monitor.election.identity;

import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.B;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.D;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.NAME_B;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.group;
import static io.github.jedisfailover.internal.monitor.election.identity.SeenGroup.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.github.jedisfailover.internal.monitor.election.register.LabelledNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class LabelRuleTest {
  static Stream<Arguments> entries() {
    return Stream.of(
        argumentSet(
            "a new holder gets an entry",
            group(),
            holder('b', B, null),
            null,
            List.of(entry('b', B, false))),
        argumentSet(
            "a saved label stays saved",
            group().label('b', B),
            holder('b', B, null),
            null,
            List.of(entry('b', B, true))),
        argumentSet(
            "a failed save is recorded",
            group().label('b', B),
            holder('b', B, false),
            null,
            List.of(entry('b', B, false))),
        argumentSet(
            "an entry moves with its holder",
            group().label('b', B, NAME_B),
            holder('b', D, null),
            D,
            List.of(entry('b', D, true, NAME_B))),
        argumentSet(
            "a new holder supersedes the entry",
            group().label('b', B),
            holder('e', B, true),
            null,
            List.of(entry('e', B, true))),
        argumentSet(
            "a name passes to the holder that it leads to",
            group().label('b', B, NAME_B),
            holder('e', B, true),
            B,
            List.of(entry('e', B, true, NAME_B))),
        argumentSet(
            "a name that leads elsewhere keeps its entry",
            group().label('b', B, NAME_B),
            holder('e', B, true),
            D,
            List.of(entry('b', B, true, NAME_B), entry('e', B, true))),
        argumentSet(
            "an entry leaves the record with its node",
            group().label('d', D),
            holder('b', B, true),
            null,
            List.of(entry('b', B, true))));
  }

  private static LabelRule.Holder holder(char process, NodeAddress address, Boolean saved) {
    return new LabelRule.Holder(address, id(process), saved);
  }

  private static LabelledNode entry(
      char process, NodeAddress address, boolean saved, NodeAddress... names) {
    return new LabelledNode(id(process), address, saved, List.of(names));
  }

  @ParameterizedTest
  @MethodSource
  void entries(
      SeenGroup seen,
      LabelRule.Holder holder,
      NodeAddress nameLeadsTo,
      List<LabelledNode> expected) {
    Map<NodeAddress, NodeAddress> located =
        nameLeadsTo == null ? Map.of() : Map.of(NAME_B, nameLeadsTo);
    assertThat(LabelRule.next(seen.record(), List.of(holder), located)).isEqualTo(expected);
  }
}
