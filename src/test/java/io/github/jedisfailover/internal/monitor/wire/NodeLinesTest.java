package io.github.jedisfailover.internal.monitor.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord.Member;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord.Role;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState.Nodes;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

public class NodeLinesTest {
  public static final NodeAddress MASTER = new NodeAddress("10.0.0.1", 7000);
  static final NodeAddress REPLICA = new NodeAddress("::1", 7001);
  public static final Nodes NODES =
      new Nodes(
          new GroupRecord(
              "m",
              "id",
              false,
              Map.of(
                  REPLICA,
                  new Member("r", Role.REPLICA, true),
                  new NodeAddress("old", 7002),
                  new Member("f", Role.FORMER, false),
                  MASTER,
                  new Member("e", Role.RESTARTED, false))),
          Set.of("m", "r"),
          "level-id",
          2,
          Map.of(new NodeAddress("redis-0", 7000), MASTER),
          Set.of(new NodeAddress("10.0.0.9", 7000)));

  @Test
  void decodesWhatItEncodes() {
    for (Nodes nodes : List.of(NODES, Nodes.NONE)) {
      assertThat(NodeLines.decode(MASTER, NodeLines.encode(MASTER, nodes))).isEqualTo(nodes);
    }
  }

  @Test
  void writesTheLinesThatEarlierVersionsRead() {
    assertThat(NodeLines.encode(MASTER, NODES))
        .contains("master 10.0.0.1 7000 m", "replica ::1 7001 r");
  }

  @Test
  void assumesPersistenceInAFileOfAnEarlierVersion() {
    Nodes nodes = NodeLines.decode(MASTER, List.of("master 10.0.0.1 7000 m", "replica ::1 7001 r"));
    assertThat(nodes.record())
        .isEqualTo(
            new GroupRecord("m", "", true, Map.of(REPLICA, new Member("r", Role.REPLICA, false))));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "durable",
        "replication-id a b",
        "master 10.0.0.1 7000",
        "master 10.0.0.1 7000 x y",
        "replica h port x",
        "replica h 70000 x",
        "replica  7000 x",
        "seed name -1 10.0.0.9",
        "stale unknown",
        "level-copies many",
        "later value",
        "later h 7000 x"
      })
  void skipsDamagedAndUnknownLines(String line) {
    List<String> lines = new ArrayList<>(NodeLines.encode(MASTER, NODES));
    lines.add(0, line);
    lines.add(line);
    assertThat(NodeLines.decode(MASTER, lines)).isEqualTo(NODES);
  }
}
