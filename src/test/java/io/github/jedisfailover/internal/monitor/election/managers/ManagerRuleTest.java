package io.github.jedisfailover.internal.monitor.election.managers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.wire.InfoParser;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each letter stands for a run ID or a replication ID. */
class ManagerRuleTest {
  private static final GroupRecord RECORD =
      new GroupRecord(
          id("a"),
          id("e"),
          true,
          Map.of(
              new NodeAddress("10.0.0.2", 6379),
              new GroupRecord.Member(id("b"), GroupRecord.Role.REPLICA, false),
              new NodeAddress("10.0.0.3", 6379),
              new GroupRecord.Member(id("c"), GroupRecord.Role.FORMER, false)));

  private static String id(String letter) {
    return letter.repeat(40);
  }

  private static InfoReport info(String process, String role, String former, String replica) {
    return InfoParser.parse(
        String.join(
            "\r\n",
            "run_id:" + id(process),
            "role:" + role,
            replica == null ? "" : "slave0:ip=10.0.0.4,port=6379,state=" + replica + ",offset=9",
            "master_replid2:" + id(former),
            "second_repl_offset:7"));
  }

  @ParameterizedTest
  @CsvSource({
    "a, master, online, true",
    "a, master, wait_bgsave, false",
    "a, master, , false",
    "a, slave, online, false",
    "d, master, online, false"
  })
  void theRecordedProcessIsIntactAsAMasterWithALinkedReplica(
      String process, String role, String replica, boolean intact) {
    assertThat(ManagerRule.isIntact(RECORD, info(process, role, "0", replica))).isEqualTo(intact);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the master at another address, a, master, 0, , 0, true",
    "a promoted replica, b, master, e, , 0, true",
    "a replica that restarted before its promotion, d, master, e, , 1, true",
    "the master after two failovers, d, master, f, online, 2, true",
    "the former master after a partition, c, master, 0, , 3, false",
    "the former master after a restart, d, master, f, , 3, false",
    "the former master with a replica of its own, d, master, f, online, 0, false",
    "a replica that restarted from its snapshot as a master, d, master, e, , 0, false",
    "the former master with a replica that was not reconfigured, d, master, 0, online, 3, false",
    "the former master with such a replica after a partition, c, master, f, online, 3, false",
    "the former master after its demotion, b, slave, e, , 3, false"
  })
  void theNamedNodeMaySucceedTheMaster(
      String name,
      String process,
      String role,
      String former,
      String replica,
      long epoch,
      boolean succeeds) {
    assertThat(ManagerRule.maySucceed(RECORD, info(process, role, former, replica), epoch))
        .as(name)
        .isEqualTo(succeeds);
  }

  @Test
  void aMasterThatHasOnlyLoadedAReplicasSnapshotWasNotPromoted() {
    String restarted =
        info("d", "master", "e", "online").raw() + "\r\ntotal_net_repl_input_bytes:0\r\n";

    assertThat(ManagerRule.maySucceed(RECORD, InfoParser.parse(restarted), 1)).isFalse();
  }
}
