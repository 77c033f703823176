package io.github.jedisfailover.internal.discovery.staticnodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.discovery.NodeWord;
import io.github.jedisfailover.internal.discovery.staticnodes.StaticRule.Known;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StaticRuleTest {
  private static final NodeAddress A = new NodeAddress("a", 1);
  private static final NodeAddress B = new NodeAddress("b", 1);
  private static final NodeAddress C = new NodeAddress("c", 1);
  private static final Known OLD = new Known(A, "h1");

  @Test
  void theMasterStaysWhileItCallsItselfOne() {
    assertThat(StaticRule.believe(Map.of(A, master("h1", ""), B, master("h2", "h1")), OLD))
        .isEqualTo(OLD);
  }

  @Test
  void anHeirIsFollowedWhenTheMasterIsSilentOrDemoted() {
    assertThat(StaticRule.believe(Map.of(B, master("h2", "h1")), OLD))
        .isEqualTo(new Known(B, "h2"));
    assertThat(StaticRule.believe(Map.of(A, replica("h2", 5, true), B, master("h2", "h1")), OLD))
        .isEqualTo(new Known(B, "h2"));
  }

  @Test
  void aNodeThatWasStartedEmptyIsNoHeir() {
    assertThat(StaticRule.believe(Map.of(B, master("h9", "")), OLD)).isEqualTo(OLD);
  }

  @Test
  void aRestartedAndDemotedMasterLeadsToTheNodeFromWhichItReplicates() {
    NodeWord promoted = master("h2", "h1");
    Known restarted = StaticRule.believe(Map.of(A, master("h9", ""), B, promoted), OLD);
    assertThat(StaticRule.believe(Map.of(A, replicaOf("b", "h9", "down"), B, promoted), restarted))
        .as("before it has synchronized")
        .isEqualTo(new Known(B, "h2"));
    assertThat(StaticRule.believe(Map.of(A, replicaOf("ip", "h2", "up"), B, promoted), restarted))
        .as("under another address")
        .isEqualTo(new Known(B, "h2"));
  }

  @Test
  void aDemotedMasterLeadsToNoNodeButItsOwnMaster() {
    Known restarted = new Known(A, "h9");
    NodeWord waiting = replicaOf("b", "h9", "down");
    assertThat(StaticRule.believe(Map.of(A, waiting, C, master("h2", "h1")), restarted))
        .isEqualTo(restarted);
    assertThat(StaticRule.believe(Map.of(A, waiting, B, replica("h1", 5, false)), restarted))
        .isEqualTo(restarted);
  }

  private static NodeWord replicaOf(String host, String history, String link) {
    return NodeWord.parse(
        "role:slave\r\nmaster_host:%s\r\nmaster_port:1\r\nmaster_link_status:%s\r\nmaster_replid:%s\r\n"
            .formatted(host, link, history));
  }

  @Test
  void twoHeirsAreNone() {
    assertThat(StaticRule.believe(Map.of(B, master("h2", "h1"), C, master("h3", "h1")), OLD))
        .isEqualTo(OLD);
  }

  @Test
  void copiesServeReadsWhileTheMasterIsDown() {
    Map<NodeAddress, NodeWord> answers =
        Map.of(B, replica("h1", 5, false), C, replica("h9", 5, false));
    assertThat(StaticRule.views(List.of(A, B, C), answers, OLD))
        .containsExactly(
            new NodeView(A, NodeRole.MASTER, false, true, false),
            new NodeView(B, NodeRole.REPLICA, true, true, false),
            new NodeView(C, NodeRole.REPLICA, true, false, false));
  }

  @Test
  void aPromotionNeedsTheMostAdvancedCopyAndADeadMaster() {
    assertThat(doubt(B, Map.of(B, replica("h1", 5, false), C, replica("h1", 9, false))))
        .isEqualTo("NOGOODSLAVE c:1 is ahead of b:1 by 4 bytes of the replication stream");
    assertThat(doubt(B, Map.of(B, replica("h1", 9, false), C, replica("h1", 9, true))))
        .isEqualTo(
            "ERR the master a:1 does not answer, but its replica c:1 has a connection to it: it may"
                + " be alive");
    assertThat(doubt(B, Map.of(B, replica("h9", 9, false))))
        .isEqualTo("NOGOODSLAVE b:1 does not have the replication ID of the master a:1");
    assertThat(doubt(B, Map.of(B, replica("h1", 9, false), C, replica("h1", 9, false)))).isEmpty();
    assertThat(doubt(B, Map.of(A, master("h1", ""), B, replica("h1", 5, true)))).isEmpty();
  }

  @Test
  void allDoubtsAreTold() {
    Map<NodeAddress, NodeWord> answers = Map.of(B, replica("h1", 5, false), C, master("h2", "h1"));
    assertThat(doubt(B, answers))
        .isEqualTo("ERR c:1 has already been promoted from the same master");
    answers = Map.of(A, master("h1", ""), B, syncing("h1"));
    assertThat(doubt(B, answers)).isEqualTo("NOGOODSLAVE b:1 is still loading its data");
    answers = Map.of(B, replica("h1", 5, false), C, replica("h1", 9, false));
    assertThat(ManualPromotionChecks.doubts(B, answers, Known.NOTHING))
        .containsExactly(
            "NOGOODSLAVE no master is known, so the data of b:1 cannot be verified",
            "NOGOODSLAVE c:1 is ahead of b:1 by 4 bytes of the replication stream");
  }

  @Test
  void peopleHearOfTooManyAndTooFewMasters() {
    assertThat(StaticRule.trouble(Map.of(A, master("h1", ""), B, replica("h1", 5, true)), OLD))
        .isEmpty();
    assertThat(StaticRule.trouble(Map.of(A, master("h1", ""), C, master("h9", "")), OLD))
        .isEqualTo(
            "the master is a:1, but other nodes are masters too: [c:1]. If their data may be deleted, make them replicas with REPLICAOF");
    assertThat(StaticRule.trouble(Map.of(), Known.NOTHING))
        .isEqualTo("no master is known: none of the nodes can be used");
    assertThat(StaticRule.trouble(Map.of(B, replica("h1", 5, false)), Known.NOTHING))
        .isEqualTo(
            "no master is known: the replicas replicate from a:1, which is unreachable or not a master");
  }

  @Test
  void copiesTellOfAMasterThatWasNeverSeen() {
    NodeWord copy = replica("h1", 5, false);
    assertThat(StaticRule.presumed(Map.of(B, copy, C, replica("h1", 9, false)))).isEqualTo(OLD);
    assertThat(StaticRule.presumed(Map.of(B, copy, C, replica("h2", 9, false))))
        .isEqualTo(Known.NOTHING);
    assertThat(StaticRule.presumed(Map.of(B, copy, C, master("h1", "")))).isEqualTo(Known.NOTHING);
    assertThat(StaticRule.presumed(Map.of())).isEqualTo(Known.NOTHING);
  }

  @Test
  void someTargetsNoForceMakesAMaster() {
    assertThat(ManualPromotionChecks.impossible(B, Map.of(), OLD))
        .contains("NOGOODSLAVE b:1 does not answer");
    assertThat(ManualPromotionChecks.impossible(A, Map.of(A, master("h1", "")), OLD))
        .contains("ERR a:1 is the master already");
    assertThat(ManualPromotionChecks.impossible(B, Map.of(B, master("h1", "")), OLD))
        .contains("NOGOODSLAVE b:1 is a master, not a replica");
  }

  private static String doubt(NodeAddress target, Map<NodeAddress, NodeWord> answers) {
    return String.join("; ", ManualPromotionChecks.doubts(target, answers, OLD));
  }

  private static NodeWord master(String history, String former) {
    return NodeWord.parse(
        "role:master\r\nmaster_replid:" + history + "\r\nmaster_replid2:" + former + "\r\n");
  }

  private static NodeWord syncing(String history) {
    return NodeWord.parse(
        "role:slave\r\nmaster_sync_in_progress:1\r\nmaster_replid:" + history + "\r\n");
  }

  private static NodeWord replica(String history, long offset, boolean up) {
    return NodeWord.parse(
        "role:slave\r\nmaster_host:a\r\nmaster_port:1\r\nmaster_link_status:"
            + (up ? "up" : "down")
            + "\r\nslave_repl_offset:"
            + offset
            + "\r\nmaster_replid:"
            + history
            + "\r\n");
  }
}
