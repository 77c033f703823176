package io.github.jedisfailover.internal.monitor.core.decision;

import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.TestNode.OFFSET;
import static io.github.jedisfailover.internal.monitor.core.TestNode.OUTSIDER;
import static io.github.jedisfailover.internal.monitor.core.TestNode.replica;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.monitor.core.TestNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PromotionRuleTest {
  private static List<ReplicationStatus> statuses(TestNode... nodes) {
    return Arrays.stream(nodes).map(TestNode::status).toList();
  }

  private static NodeAddress sentinelChoice(TestNode... nodes) {
    return PromotionRule.sentinelChoice(statuses(nodes)).orElseThrow().address();
  }

  private static NodeAddress best(TestNode... nodes) {
    List<ReplicationStatus> all = statuses(nodes);
    return PromotionRule.best(PromotionRule.sentinelChoice(all).orElseThrow(), all).address();
  }

  @Test
  void aCandidateMustAcceptCommandsAndHaveANonZeroPriority() {
    assertThat(PromotionRule.isCandidate(replica(REPLICA_1).priority(1).status())).isTrue();
    assertThat(PromotionRule.isCandidate(replica(REPLICA_1).priority(0).status())).isFalse();
    assertThat(PromotionRule.isCandidate(replica(REPLICA_1).rejectingCommands().status()))
        .isFalse();
  }

  private static ReplicationStatus judged(TestNode node, AvoidReason verdict) {
    ReplicaSigns signs = new ReplicaSigns();
    signs.inherit(verdict);
    return node.status().with(signs);
  }

  private static NodeAddress switchoverBesideDiverged(ReplicationStatus other) {
    ReplicationStatus diverged = judged(replica(REPLICA_1).linked(), AvoidReason.DIVERGED);
    return PromotionRule.switchoverChoice(
            List.of(diverged, other), TestNode.acceptedMaster().status())
        .orElseThrow()
        .address();
  }

  @Test
  void aSwitchoverPrefersAnIntactReplicaOnlyIfThatCanCatchUpAndSave() {
    assertThat(
            switchoverBesideDiverged(replica(REPLICA_2).linked().priority(200).offset(2).status()))
        .isEqualTo(REPLICA_2);
    assertThat(
            List.of(
                replica(REPLICA_2).linkDown(1).status(),
                replica(REPLICA_2).linked().rejectingWrites().status(),
                judged(replica(REPLICA_2).linked(), AvoidReason.STALLED)))
        .map(PromotionRuleTest::switchoverBesideDiverged)
        .containsOnly(REPLICA_1);
  }

  @Test
  void sentinelOrdersByPriorityThenOffsetThenRunId() {
    assertThat(sentinelChoice(replica(REPLICA_1), replica(REPLICA_2).priority(10).offset(2)))
        .isEqualTo(REPLICA_2);
    assertThat(sentinelChoice(replica(REPLICA_1), replica(REPLICA_2).offset(OFFSET + 1)))
        .isEqualTo(REPLICA_2);
    assertThat(sentinelChoice(replica(REPLICA_1).process("B"), replica(REPLICA_2).process("a")))
        .isEqualTo(REPLICA_2);
    assertThat(sentinelChoice(replica(REPLICA_1).process(""), replica(REPLICA_2).process("z")))
        .isEqualTo(REPLICA_2);
    assertThat(PromotionRule.sentinelChoice(List.of())).isEmpty();
  }

  @Test
  void aReplicaThatRejectsWritesComesLast() {
    assertThat(sentinelChoice(replica(REPLICA_1).priority(1).rejectingWrites(), replica(REPLICA_2)))
        .isEqualTo(REPLICA_2);
  }

  @Test
  void aCandidateThatIsAheadReplacesThePreferredOne() {
    assertThat(best(replica(REPLICA_1).priority(1), replica(REPLICA_2).offset(OFFSET + 1)))
        .isEqualTo(REPLICA_2);
    assertThat(best(replica(REPLICA_1).priority(1).emptied(), replica(REPLICA_2)))
        .isEqualTo(REPLICA_2);
  }

  @Test
  void theCandidateThatIsFurthestAheadWinsOverSeveralPreferredOnes() {
    assertThat(
            best(
                replica(REPLICA_1).priority(1),
                replica(REPLICA_2).priority(2).offset(2_000),
                replica(OUTSIDER).offset(3_000)))
        .isEqualTo(OUTSIDER);
  }

  @Test
  void sentinelsChoiceStaysUnlessAnotherIsProvablyAhead() {
    assertThat(best(replica(REPLICA_1).keys(99), replica(REPLICA_2).priority(1)))
        .isEqualTo(REPLICA_2);
    assertThat(best(replica(REPLICA_1).id("other").offset(9_000), replica(REPLICA_2).priority(1)))
        .isEqualTo(REPLICA_2);
  }

  @Test
  void aReplicaWithoutKeysIsBestOnlyIfTheApplicationDeletedThem() {
    TestNode withKeys = replica(REPLICA_2);
    assertThat(best(replica(REPLICA_1).keys(0).offset(2_000), withKeys)).isEqualTo(REPLICA_1);
    assertThat(best(replica(REPLICA_1).keys(0).offset(500), withKeys)).isEqualTo(REPLICA_2);
    assertThat(best(replica(REPLICA_1).keys(0).offset(2_000).id("new"), withKeys))
        .isEqualTo(REPLICA_2);
    assertThat(best(replica(REPLICA_1).keys(-1).offset(2_000).id(""), withKeys))
        .as("unknown is not empty")
        .isEqualTo(REPLICA_1);
  }

  @ParameterizedTest
  @CsvSource({"12,2000,false", "13,2000,true", "10,0,false", "11,0,true", "-1,0,false"})
  void sentinelAllowsALinkToBeDownTenPeriodsLongerThanTheMaster(
      long seconds, long masterDown, boolean tooLong) {
    ReplicationStatus node = replica(REPLICA_1).linkDown(seconds).status();
    assertThat(PromotionRule.lostLinkTooLongAgo(node, masterDown, 1_000)).isEqualTo(tooLong);
  }
}
