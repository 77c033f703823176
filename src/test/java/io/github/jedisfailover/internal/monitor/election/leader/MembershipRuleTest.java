package io.github.jedisfailover.internal.monitor.election.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Members;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.monitor.wire.InfoParser;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MembershipRuleTest {
  private static final NodeAddress A = new NodeAddress("a", 1);
  private static final NodeAddress B = new NodeAddress("b", 1);
  private static final NodeAddress C = new NodeAddress("c", 1);
  private static final NodeAddress D = new NodeAddress("d", 1);
  private static final List<NodeAddress> SEEDS = List.of(A, B, C);
  private static final long LONG = MembershipRule.DROP_MILLIS;

  private final MembershipRule rule = new MembershipRule();

  /** The members are A, B and C, the master is A, and all replicas have acknowledged writes. */
  private static ElectionRecord record(NodeAddress... replicas) {
    PersistentState.Group group =
        new PersistentState.Group("g", A, 0, 0, List.of(replicas), List.of())
            .withAttached(List.of(replicas));
    return new ElectionRecord(
        "id",
        1,
        1,
        Members.of(Set.copyOf(SEEDS)),
        1,
        1_000,
        false,
        true,
        0,
        group,
        List.of(),
        List.of(),
        false,
        true);
  }

  private static List<NodeReport> answering(NodeAddress... nodes) {
    return Stream.of(nodes)
        .map(
            node ->
                new NodeReport(
                    node,
                    InfoParser.parse("run_id:" + node.host().repeat(40)),
                    Register.parse(""),
                    null))
        .toList();
  }

  @Test
  void anAbsentMemberIsDroppedAfterALongTime() {
    assertThat(rule.target(record(B, C), answering(A, B), SEEDS, 0)).contains(C);
    assertThat(rule.target(record(B, C), answering(A, B), SEEDS, LONG - 1)).contains(C);
    assertThat(rule.target(record(B, C), answering(A, B), SEEDS, LONG)).containsExactly(A, B);
  }

  @Test
  void anAbsentMemberThatIsNoLongerConfiguredIsDroppedWithinSeconds() {
    long limit = MembershipRule.DROP_REMOVED_MILLIS;
    List<NodeAddress> seeds = List.of(A, B, D);
    rule.target(record(B, C), answering(A, B), seeds, 0);
    assertThat(rule.target(record(B, C), answering(A, B), seeds, limit - 1)).contains(C);
    assertThat(rule.target(record(B, C), answering(A, B), seeds, limit)).containsExactly(A, B);
  }

  @Test
  void aReplicaThatIsNotConfiguredOnlyReplacesALongAbsentMember() {
    assertThat(rule.target(record(B, C, D), answering(A, B, C, D), SEEDS, 0))
        .containsExactly(A, B, C);
    assertThat(rule.target(record(B, C, D), answering(A, B, D), SEEDS, 0)).containsExactly(A, B, C);
    assertThat(rule.target(record(B, C, D), answering(A, B, D), SEEDS, LONG))
        .containsExactly(A, B, D);
  }

  @Test
  void aRemovedReplicaIsForgottenSoonAndOneThatWasNeverConfiguredLate() {
    ElectionRecord record = record(B, C, D);
    rule.target(record, answering(A, B), SEEDS, 0);

    assertThat(rule.shouldForgetReplicas(record, SEEDS, LONG - 1)).isFalse();
    assertThat(rule.shouldForgetReplicas(record, List.of(A, B), 2_000)).isTrue();
    assertThat(rule.shouldForgetReplicas(record, SEEDS, LONG)).isTrue();
  }
}
