package io.github.jedisfailover.internal.client.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoutePlannerTest {
  /** Nodes: M or m (not reachable), then replicas 1, 2; "-" no link, "~" syncing, "!" silent. */
  @ParameterizedTest(name = "{0} of {1}: {2}, then {3}")
  @CsvSource({
    "MASTER, M 1 2, M, M",
    "MASTER, 1 2, '', ''",
    "MASTER, m 1, m, m",
    "MASTER_PREFERRED, M 1 2, M12, M21",
    "MASTER_PREFERRED, m 1 2, 12m, 21m",
    "MASTER_PREFERRED, 1 2, 12, 21",
    "REPLICA, M 1 2, 12, 21",
    "REPLICA, M, '', ''",
    "REPLICA, M 1- 2, 2, 2",
    "REPLICA, M 1~ 2, 2, 2",
    "REPLICA, M 1! 2, 2, 2",
    "REPLICA_PREFERRED, M 1 2, 12M, 21M",
    "REPLICA_PREFERRED, M 1- 2~, M, M",
    "REPLICA_PREFERRED, M, M, M",
    "REPLICA_PREFERRED, 1, 1, 1",
    "ANY, M 1 2, M12, 12M",
    "ANY, m 1 2, 12m, 21m",
    "ANY, M, M, M",
    "LOWEST_LATENCY, M 1 2, M12, 12M",
  })
  void ordersTheNodesForReads(ReadFrom policy, String nodes, String first, String second) {
    RouteTable<String> table =
        RoutePlanner.plan(snapshot(nodes), Set.of(), policy, RoutePlannerTest::name);
    String expectedSecond =
        policy == ReadFrom.MASTER_PREFERRED && first.startsWith("M") ? first : second;
    assertThat(order(table, 0)).isEqualTo(first);
    assertThat(order(table, 1)).isEqualTo(expectedSecond);
  }

  /** Near nodes are those with an odd number; the master has one. */
  @ParameterizedTest(name = "{0} of {1}: {2}, then {3}")
  @CsvSource({
    "ANY, M 1 2 3 4, M1324, 13M24",
    "ANY, M 2 4, M24, M24",
    "ANY, m 2 4, 24m, 42m",
    "REPLICA, M 1 2, 12, 12",
    "REPLICA, M 2 4, 24, 42",
    "REPLICA_PREFERRED, M 1 2 3, 132M, 312M",
    "REPLICA_PREFERRED, M 1- 2, 2M, 2M",
    "MASTER_PREFERRED, M 2 1, M12, M12",
  })
  void nearNodesComeFirst(String base, String nodes, String first, String second) {
    ReadFrom policy = ReadFrom.parse(base).near("odd", node -> node.port() % 2 == 1);
    RouteTable<String> table =
        RoutePlanner.plan(snapshot(nodes), Set.of(), policy, RoutePlannerTest::name);
    assertThat(order(table, 0)).isEqualTo(first);
    assertThat(order(table, 1)).isEqualTo(second);
  }

  /** Replicas 1 and 3 are avoided. They are also near, as the master is. */
  @ParameterizedTest(name = "{0} of {1}: {2}, then {3}")
  @CsvSource({
    "MASTER, M 1 2, M, M",
    "MASTER_PREFERRED, M 1 2, M21, M21",
    "MASTER_PREFERRED, m 1 2, 21m, 21m",
    "REPLICA, M 1 2 4, 241, 421",
    "REPLICA, M 1 3, 13, 31",
    "REPLICA, M 1- 2, 2, 2",
    "REPLICA_PREFERRED, M 1 2, 2M1, 2M1",
    "REPLICA_PREFERRED, M 1 3, M13, M13",
    "REPLICA_PREFERRED, m 1 3, 13m, 31m",
    "REPLICA_PREFERRED, 1, 1, 1",
    "ANY, M 1 2, M21, M21",
  })
  void avoidedReplicasFollowAllReachableNodes(
      String base, String nodes, String first, String second) {
    ReadFrom policy = ReadFrom.parse(base);
    RouteTable<String> table =
        RoutePlanner.plan(
            snapshot(nodes),
            Set.of(new NodeAddress("h", 1), new NodeAddress("h", 3)),
            policy.allowsReplica() ? policy.near("odd", node -> node.port() % 2 == 1) : policy,
            RoutePlannerTest::name);
    assertThat(order(table, 0)).isEqualTo(first);
    assertThat(order(table, 1)).isEqualTo(second);
    assertThat(String.join("", table.avoided())).isEqualTo(first.replaceAll("[^13]", ""));
  }

  @ParameterizedTest(name = "{0} of {1}: {2}")
  @CsvSource({"REPLICA, M 1 2 3, 1231", "REPLICA, 3 M 1 2, 1231", "ANY, 2 M 1, 12M1"})
  void aKeySelectsAmongTheNodesInTheOrderOfTheirAddresses(
      ReadFrom policy, String nodes, String expected) {
    RouteTable<String> table =
        RoutePlanner.plan(snapshot(nodes), Set.of(), policy, RoutePlannerTest::name);
    assertThat(Stream.of(0, 1, 2, 3).map(key -> order(table, table.turnOf(key)).substring(0, 1)))
        .containsExactly(expected.split(""));
  }

  @Test
  void noWriteWaitsForATestOfNodes() {
    List<NodeAddress> asked = new ArrayList<>();
    ReadFrom policy = ReadFrom.ANY.near("slow", asked::add);
    for (int i = 0; i < 2; i++) {
      RouteTable<String> table =
          RoutePlanner.plan(snapshot("M 1 2"), Set.of(), policy, RoutePlannerTest::name);
      assertThat(table.candidates(CommandIntent.MASTER_ONLY)).isOne();
      assertThat(table.candidate(CommandIntent.MASTER_ONLY, 0, 0)).isEqualTo("M");
      assertThat(asked).hasSize(i * 3);
      order(table, 0);
      assertThat(asked).as("each node once").hasSize(3).doesNotHaveDuplicates();
    }
  }

  @Test
  void theFastestComesFirstAndTheRestInOrder() {
    List<NodeAddress> measured = List.of(new NodeAddress("h", 2), new NodeAddress("h", 6379));
    RouteTable<String> table =
        RoutePlanner.plan(
            snapshot("M 1 2"),
            Set.of(),
            ReadFrom.LOWEST_LATENCY,
            RoutePlanner.fastest(measured),
            RoutePlannerTest::name);
    assertThat(order(table, 1)).isEqualTo("2M1");
  }

  @Test
  void writesKnowOnlyTheMasterEvenIfTheSourceCannotReachIt() {
    RouteTable<String> table =
        RoutePlanner.plan(snapshot("m 1 2"), Set.of(), ReadFrom.ANY, RoutePlannerTest::name);
    assertThat(table.candidates(CommandIntent.MASTER_ONLY)).isEqualTo(1);
    assertThat(table.candidate(CommandIntent.MASTER_ONLY, 7, 0)).isEqualTo("m");
    assertThat(table.candidate(CommandIntent.MASTER_ONLY, 7, 1)).isNull();
  }

  @ParameterizedTest(name = "{0} of {1}: {2}")
  @CsvSource({
    "MASTER, M 1 2, M",
    "REPLICA, M 1 2, 12",
    "REPLICA_PREFERRED, M 1 2, 12",
    "REPLICA_PREFERRED, M, M",
    "MASTER_PREFERRED, m 1 2, 12",
    "ANY, M 1, M1",
    "MASTER, 1 2, ''",
  })
  void tellsTheFirstChoicesFromThoseThatStandIn(ReadFrom policy, String nodes, String first) {
    RouteTable<String> table =
        RoutePlanner.plan(snapshot(nodes), Set.of(), policy, RoutePlannerTest::name);
    List<String> choices =
        Stream.of("M", "m", "1", "2").filter(name -> table.isFirstChoice(name::equals)).toList();
    assertThat(String.join("", choices)).isEqualTo(first);
  }

  @Test
  void theTurnMayOverflow() {
    RouteTable<String> table =
        RoutePlanner.plan(snapshot("M 1 2"), Set.of(), ReadFrom.REPLICA, RoutePlannerTest::name);
    assertThat(order(table, Integer.MAX_VALUE)).hasSize(2);
    assertThat(order(table, Integer.MIN_VALUE)).hasSize(2);
    assertThat(order(table, -1)).isEqualTo("21");
  }

  private static String order(RouteTable<String> table, int turn) {
    StringBuilder order = new StringBuilder();
    for (int i = 0; i < table.candidates(CommandIntent.ANY_NODE); i++) {
      order.append(table.candidate(CommandIntent.ANY_NODE, turn, i));
    }
    return order.toString();
  }

  private static String name(NodeView node) {
    return node.address().port() == 6379
        ? node.reachable() ? "M" : "m"
        : String.valueOf(node.address().port());
  }

  private static TopologySnapshot snapshot(String nodes) {
    List<NodeView> views = new ArrayList<>();
    for (String word : nodes.split(" ")) {
      boolean master = word.equalsIgnoreCase("m");
      int port = master ? 6379 : word.charAt(0) - '0';
      views.add(
          new NodeView(
              new NodeAddress("h", port),
              master ? NodeRole.MASTER : NodeRole.REPLICA,
              !word.equals("m") && !word.endsWith("!"),
              !word.endsWith("-"),
              word.endsWith("~")));
    }
    return new TopologySnapshot(new TopologySnapshot.Version(1, 1), views);
  }
}
