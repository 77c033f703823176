package io.github.jedisfailover.internal.monitor.core.failover;

import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.TestGroup.SYNCED;
import static io.github.jedisfailover.internal.monitor.core.TestNode.ID;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.TestGroup;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The first replica has the lower run ID, and rejects a command just before the master fails. */
class DivergedCandidateTest {
  private final TestGroup g = TestGroup.running();

  @BeforeEach
  void diverge() {
    g.script.signs = node -> new InfoReport.Signs(List.of(), 0, node.equals(REPLICA_1) ? 1 : 0);
  }

  private void lags(NodeAddress replica) {
    g.script.offsets.put(replica, 500L);
    g.script.data.put(
        replica, new InfoReport.Data(ID, 7, false, 500, "", 0, InfoReport.Startup.UNKNOWN));
  }

  private void assertFailoverTo(NodeAddress replica) {
    g.loseMaster();
    g.elect(1);
    assertThat(g.promoted()).containsExactly(replica);
  }

  @Test
  void anIntactReplicaWinsATie() {
    assertFailoverTo(REPLICA_2);
  }

  @Test
  void aHigherOffsetComesFirst() {
    lags(REPLICA_2);
    assertFailoverTo(REPLICA_1);
  }

  @Test
  void theVerdictPreventsNoFailover() {
    g.script.priorities.put(REPLICA_2, 0);
    assertFailoverTo(REPLICA_1);
  }

  @Test
  void itsPriorityCausesNoSwitchover() {
    g.script.priorities.put(REPLICA_1, 1);
    lags(REPLICA_1);
    assertFailoverTo(REPLICA_2);
    g.promote(REPLICA_2);
    g.script.offsets.clear();
    g.script.data.put(REPLICA_1, SYNCED);
    g.run(30_000);
    assertThat(g.script.payloads("+try-failover")).hasSize(1);
  }
}
