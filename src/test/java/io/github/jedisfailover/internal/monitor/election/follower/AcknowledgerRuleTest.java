package io.github.jedisfailover.internal.monitor.election.follower;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.replication.Acknowledgers;
import io.github.jedisfailover.internal.base.replication.CopiesWish;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.identity.Lookup;
import io.github.jedisfailover.internal.monitor.election.identity.NodeMap;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction.Acknowledge;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Members;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The members are the master, {@code A} and {@code B}. Each run ID is the node's host. */
class AcknowledgerRuleTest {
  private static final NodeAddress MASTER = new NodeAddress("10.0.0.1", 6379);
  private static final NodeAddress A = new NodeAddress("10.0.0.2", 6379);
  private static final NodeAddress B = new NodeAddress("10.0.0.3", 6379);
  private static final NodeAddress REPORTS = new NodeAddress("10.0.0.4", 6379);
  private static final NodeMap MAP =
      new NodeMap(
          new Lookup(new CoreInput.Seeds("shop", List.of(MASTER, A, B), Map.of()), Map.of()));

  private final List<Acknowledge> told = new ArrayList<>();
  private final AcknowledgerFeed feed = new AcknowledgerFeed(told::add);

  @ParameterizedTest
  @CsvSource({"1,1", "2,1", "3,1", "4,1", "5,2", "6,2", "7,3", "99,10"})
  void theDefaultFollowsTheMembers(int members, int copies) {
    assertThat(CopiesWish.DEFAULT.among(members)).isEqualTo(copies);
    assertThat(CopiesWish.exactly(1).among(members)).isOne();
  }

  @Test
  void onlyAttachedMembersCount() {
    Acknowledgers group = rule(record(1, A, REPORTS), true).decide();

    assertThat(group.master()).contains(MASTER);
    assertThat(count(group, Set.of(A))).isOne();
    assertThat(count(group, Set.of(B, REPORTS), A)).isZero();
  }

  /** The next leader waits only for the stored set. */
  @Test
  void withoutALeaderARemovedMemberCountsOnlyIfTheOthersRefuseConnections() {
    Acknowledgers group = rule(record(1, A), false).decide();

    assertThat(count(group, Set.of(A))).isOne();
    assertThat(count(group, Set.of(B))).isZero();
    assertThat(count(group, Set.of(B), A)).isOne();
  }

  @Test
  void withoutALeaderAConfiguredReplicaThatWasDroppedFromTheMembersCounts() {
    ElectionRecord two = record(1, A).with(Members.of(Set.of(MASTER, A)));

    assertThat(count(rule(two, false).decide(), Set.of(B), A)).isOne();
    assertThat(count(rule(two, true).decide(), Set.of(B), A)).isZero();
  }

  @Test
  void allMembersCountUntilALeaderAppliesTheCopies() {
    for (ElectionRecord record : new ElectionRecord[] {null, record(0)}) {
      Acknowledgers group = rule(record, record != null).decide();

      assertThat(group.copies()).isOne();
      assertThat(count(group, Set.of(B))).isOne();
      assertThat(count(group, Set.of(REPORTS))).isZero();
    }
  }

  @Test
  void aClientThatAsksForNoCopiesUsesThoseOfTheRecord() {
    for (int copies : List.of(0, 2)) {
      AcknowledgerRule rule =
          new AcknowledgerRule(
              record(copies, A, B), topology(), MAP, CopiesWish.NONE, 0, true, true);
      assertThat(rule.decide().copies()).isEqualTo(copies);
    }
  }

  @Test
  void aClientThatHasHeardNothingWaitsForEveryReplica() {
    inform(0);

    assertThat(countOfOneReplicaAt(AcknowledgerFeed.CURRENT_MILLIS - 1)).isOne();
    assertThat(countOfOneReplicaAt(AcknowledgerFeed.CURRENT_MILLIS)).isZero();
    assertThat(count(last().at(60_000).orElseThrow(), Set.of(A), B)).isOne();
  }

  @Test
  void theHeartbeatsThatAPausedClientReadsFirstDoNotEndThat() {
    inform(0);

    inform(60_000);
    assertThat(countOfOneReplicaAt(60_000)).isZero();

    inform(60_000 + AcknowledgerFeed.BACKLOG_MILLIS);
    assertThat(countOfOneReplicaAt(60_000 + AcknowledgerFeed.BACKLOG_MILLIS)).isOne();
  }

  @Test
  void outdatedSentinelsMakeAClientWaitForEveryReplica() {
    inform(0);
    feed.update(rule(record(1, A, B), true), true);

    assertThat(last().untilMillis()).isEqualTo(Context.NEVER);
    assertThat(countOfOneReplicaAt(0)).isZero();
  }

  @Test
  void thereAreNoAcknowledgersWhileOtherMonitorsManageTheGroup() {
    inform(0);
    feed.update(null, true);

    assertThat(last().at(0)).isEmpty();
  }

  private void inform(long now) {
    feed.informed(now);
    feed.update(rule(record(1, A, B), true), false);
  }

  private Acknowledge last() {
    return told.get(told.size() - 1);
  }

  private int countOfOneReplicaAt(long now) {
    return count(last().at(now).orElseThrow(), Set.of(A));
  }

  private static int count(Acknowledgers group, Set<NodeAddress> holders, NodeAddress... refusing) {
    return group.count(
        new Acknowledgers.Reports() {
          @Override
          public String holder(NodeAddress replica) {
            return holders.contains(replica) ? replica.host() : null;
          }

          @Override
          public boolean refuses(NodeAddress replica) {
            return List.of(refusing).contains(replica);
          }
        });
  }

  private static AcknowledgerRule rule(ElectionRecord record, boolean led) {
    return new AcknowledgerRule(record, topology(), MAP, CopiesWish.DEFAULT, 0, led, true);
  }

  private static TopologySnapshot topology() {
    return new TopologySnapshot(
        new TopologySnapshot.Version(1, 1),
        Stream.of(MASTER, A, B, REPORTS)
            .map(
                node ->
                    new NodeView(
                        node,
                        node.equals(MASTER) ? NodeRole.MASTER : NodeRole.REPLICA,
                        true,
                        true,
                        false))
            .toList());
  }

  private static ElectionRecord record(int copies, NodeAddress... attached) {
    List<NodeAddress> replicas = List.of(A, B, REPORTS);
    Map<NodeAddress, GroupRecord.Member> processes =
        replicas.stream()
            .collect(
                Collectors.toMap(
                    node -> node,
                    node -> new GroupRecord.Member(node.host(), GroupRecord.Role.REPLICA, false)));
    GroupRecord known = new GroupRecord(MASTER.host(), "", true, processes);
    PersistentState.Group group =
        new PersistentState.Group("shop", MASTER, 1, 1, replicas, List.of())
            .with(new PersistentState.Nodes(known, Set.of(), "", 1, Map.of(), Set.of()))
            .withAttached(List.of(attached));
    Members members = Members.of(Set.of(MASTER, A, B));
    return new ElectionRecord(
        "0123", 1, 1, members, copies, 1_000, false, true, 1, group, List.of(), List.of(), false,
        true);
  }
}
