package io.github.jedisfailover.internal.program.cli.settle;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.program.doctor.Facts;
import io.github.jedisfailover.internal.program.doctor.NodeFacts;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettleChecksTest {
  @ParameterizedTest
  @CsvSource({
    "5, same, slave, slave, 9, true",
    "5, same, master, slave, 5, true",
    "0, same, slave, master, 0, true",
    "0, same, slave, master, 1, false",
    "5, same, slave, master, 0, false",
    "5, restarted, slave, slave, 0, false"
  })
  void aLostLeadIsTakenAgainOnlyIfNoDataCanBeLost(
      int keys, String process, String role, String otherRole, int otherKeys, boolean repeats) {
    List<NodeFacts> now =
        List.of(node(1, process, role, 0), node(2, "other", otherRole, otherKeys));
    assertThat(
            SettleChecks.mayRepeat(
                node(1, "same", "slave", keys), new Facts("shop", now, List.of())))
        .isEqualTo(repeats);
  }

  private static NodeFacts node(int host, String runId, String role, int keys) {
    String info =
        "run_id:"
            + runId
            + "\r\nrole:"
            + role
            + "\r\n# Keyspace\r\n"
            + (keys == 0 ? "" : "db0:keys=" + keys + ",expires=0\r\n");
    return NodeFacts.told(
        new NodeAddress("10.0.0." + host, 6379),
        NodeInfo.parse(info),
        Map.of(),
        NodeFacts.Access.UNKNOWN);
  }
}
