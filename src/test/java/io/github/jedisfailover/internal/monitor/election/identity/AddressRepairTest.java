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

import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.LabelledNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class AddressRepairTest {
  static Stream<Arguments> repair() {
    return Stream.of(
        argumentSet("a name follows its node to a free address", Map.of(B, D), List.of(A, D, C), D),
        argumentSet(
            "a name does not follow to another port", Map.of(B, PORT), List.of(A, PORT, C), null),
        argumentSet("the master gets another address", Map.of(A, D), List.of(D, B, C), B),
        argumentSet("two members swap addresses", Map.of(B, C, C, B), List.of(A, C, B), C),
        argumentSet("a member keeps its address", Map.of(B, C), List.of(A, B, C), B),
        argumentSet(
            "a change depends on an impossible one", Map.of(B, C, C, A), List.of(A, B, C), B));
  }

  @ParameterizedTest
  @MethodSource
  void repair(
      Map<NodeAddress, NodeAddress> wanted, List<NodeAddress> addresses, NodeAddress named) {
    ElectionRecord before = group().label('b', B, NAME_B).record();

    ElectionRecord after = AddressRepair.apply(before, AddressRepair.possible(before, wanted));

    assertThat(Stream.of("a", "b", "c").map(p -> after.addressOf(p.repeat(40)).orElseThrow()))
        .isEqualTo(addresses);
    assertThat(after.members().all()).hasSameElementsAs(addresses);
    assertThat(after.labels()).extracting(LabelledNode::address).containsExactly(addresses.get(1));
    assertThat(after.group().nodes().names().get(NAME_B)).isEqualTo(named);
  }
}
