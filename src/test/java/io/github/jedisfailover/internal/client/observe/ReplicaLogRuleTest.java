package io.github.jedisfailover.internal.client.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReplicaLogRuleTest {
  private static final NodeAddress A = new NodeAddress("a", 1);
  private static final NodeAddress B = new NodeAddress("b", 1);
  private static final NodeAddress C = new NodeAddress("c", 1);

  private final List<String> logged = new ArrayList<>();
  private final ReplicaLogRule rule =
      new ReplicaLogRule(
          new ReplicaLogRule.Output() {
            @Override
            public void lost(NodeView replica) {
              logged.add("lost " + replica.address());
            }

            @Override
            public void added(NodeAddress replica) {
              logged.add("added " + replica);
            }

            @Override
            public void back(NodeAddress replica, long away, boolean replaced) {
              logged.add((replaced ? "old master " : "back ") + replica + " " + away);
            }
          });

  private static NodeView master(NodeAddress node, boolean reachable) {
    return new NodeView(node, NodeRole.MASTER, reachable, true, false);
  }

  private static NodeView replica(NodeAddress node, boolean fit) {
    return new NodeView(node, NodeRole.REPLICA, fit, fit, false);
  }

  private static TopologySnapshot of(NodeView... nodes) {
    return new TopologySnapshot(new TopologySnapshot.Version(0, 1), List.of(nodes));
  }

  private void group(long millis, boolean masterUp, boolean fit) {
    rule.changed(of(master(A, masterUp), replica(B, fit)), millis);
  }

  @BeforeEach
  void startWithAHealthyGroup() {
    group(0, true, false); // The replica has not been checked yet.
    rule.begin(0);
    group(20, true, true);
    assertThat(logged).isEmpty();
  }

  @Test
  void logsTheLossAndTheRecoveryOfAReplica() {
    group(10_000, true, false);
    rule.reportDue(12_900);
    assertThat(logged).isEmpty();
    assertThat(rule.hasPendingReport()).isTrue();
    rule.reportDue(13_000);
    assertThat(rule.hasPendingReport()).isFalse();
    group(70_000, true, true);
    assertThat(logged).containsExactly("lost b:1", "back b:1 60000");
  }

  @Test
  void aBriefOutageLogsAtMostTheRecovery() {
    group(10_000, true, false);
    group(10_900, true, true);
    assertThat(logged).isEmpty();
    group(20_000, true, false);
    group(22_000, true, true);
    assertThat(logged).containsExactly("back b:1 2000");
  }

  @Test
  void aBriefMasterOutageDoesNotResetTheReplicasDowntime() {
    group(10_000, true, false);
    group(12_000, false, false);
    group(12_030, true, false);
    group(12_040, true, true);
    assertThat(logged).containsExactly("back b:1 2040");
  }

  @Test
  void aReachableReplicaIsLoggedAsLostAfterFifteenSecondsWithoutItsLink() {
    NodeView linkless = new NodeView(B, NodeRole.REPLICA, true, false, false);
    rule.changed(of(master(A, true), linkless), 10_000);
    rule.reportDue(24_000);
    assertThat(logged).isEmpty();
    rule.reportDue(25_000);
    assertThat(logged).containsExactly("lost b:1");
  }

  @Test
  void aReplicaIsNotLoggedAsLostWhileTheMasterIsDown() {
    group(10_000, false, false);
    rule.reportDue(60_000);
    assertThat(rule.hasPendingReport()).isFalse();
    group(60_000, true, false);
    group(60_500, true, true);
    assertThat(logged).isEmpty();
  }

  @Test
  void theOldMasterIsLoggedOnlyWhenItRejoinsAsAReplica() {
    rule.replaced(A, 10_000);
    rule.changed(of(master(B, true)), 10_000);
    rule.changed(of(master(B, true), replica(A, false)), 11_000);
    rule.reportDue(60_000);
    rule.changed(of(master(B, true), replica(A, true)), 70_000);
    assertThat(logged).containsExactly("old master a:1 60000");
  }

  @Test
  void theOldMasterIsLoggedIfItReturnsButDoesNotReplicate() {
    rule.replaced(A, 10_000);
    rule.changed(of(master(B, true), replica(A, false)), 10_000);
    assertLoggedOnceAfterItsReturn(master(B, true), A);
  }

  @Test
  void aLostReplicaIsLoggedAgainIfItReturnsButDoesNotReplicate() {
    group(10_000, true, false);
    rule.reportDue(13_000);
    logged.clear();
    assertLoggedOnceAfterItsReturn(master(A, true), B);
  }

  private void assertLoggedOnceAfterItsReturn(NodeView master, NodeAddress node) {
    TopologySnapshot unlinked =
        of(master, new NodeView(node, NodeRole.REPLICA, true, false, false));
    rule.changed(unlinked, 60_000);
    rule.changed(unlinked, 70_000);
    rule.reportDue(74_999);
    assertThat(logged).isEmpty();
    assertThat(rule.hasPendingReport()).isTrue();
    rule.reportDue(75_000);
    assertThat(logged).containsExactly("lost " + node);
    assertThat(rule.hasPendingReport()).isFalse();
  }

  @Test
  void logsAnAddedReplicaUnlessItIsDiscoveredAtStartup() {
    rule.changed(of(master(A, true), replica(B, true), replica(C, true)), 100);
    assertThat(logged).isEmpty();
    rule.changed(of(master(A, true), replica(B, true)), 200);
    rule.changed(of(master(A, true), replica(B, true), replica(C, true)), 90_000);
    assertThat(logged).containsExactly("added c:1");
  }
}
