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

  private final List<String> told = new ArrayList<>();
  private final ReplicaLogRule story =
      new ReplicaLogRule(
          new ReplicaLogRule.Output() {
            @Override
            public void lost(NodeView replica) {
              told.add("lost " + replica.address());
            }

            @Override
            public void added(NodeAddress replica) {
              told.add("added " + replica);
            }

            @Override
            public void back(NodeAddress replica, long away, boolean replaced) {
              told.add((replaced ? "old master " : "back ") + replica + " " + away);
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
    story.changed(of(master(A, masterUp), replica(B, fit)), millis);
  }

  @BeforeEach
  void aClientHasStarted() {
    group(0, true, false); // not looked at yet
    story.begin(0);
    group(20, true, true);
    assertThat(told).isEmpty();
  }

  @Test
  void oneThatIsGoneIsToldAndOneThatIsBack() {
    group(10_000, true, false);
    story.reportDue(12_900);
    assertThat(told).isEmpty();
    assertThat(story.hasPendingReport()).isTrue();
    story.reportDue(13_000);
    assertThat(story.hasPendingReport()).isFalse();
    group(70_000, true, true);
    assertThat(told).containsExactly("lost b:1", "back b:1 60000");
  }

  @Test
  void aRestartIsOneLineOrNone() {
    group(10_000, true, false);
    group(10_900, true, true);
    assertThat(told).isEmpty();
    group(20_000, true, false);
    group(22_000, true, true);
    assertThat(told).containsExactly("back b:1 2000");
  }

  @Test
  void aMasterThatBlinksExcusesNobody() {
    group(10_000, true, false);
    group(12_000, false, false);
    group(12_030, true, false);
    group(12_040, true, true);
    assertThat(told).containsExactly("back b:1 2040");
  }

  @Test
  void oneThatAnswersMayHaveItsLinkSoon() {
    NodeView linkless = new NodeView(B, NodeRole.REPLICA, true, false, false);
    story.changed(of(master(A, true), linkless), 10_000);
    story.reportDue(24_000);
    assertThat(told).isEmpty();
    story.reportDue(25_000);
    assertThat(told).containsExactly("lost b:1");
  }

  @Test
  void withoutAMasterThereIsNoLinkToIt() {
    group(10_000, false, false);
    story.reportDue(60_000);
    assertThat(story.hasPendingReport()).isFalse();
    group(60_000, true, false);
    group(60_500, true, true);
    assertThat(told).isEmpty();
  }

  @Test
  void theOldMasterIsExpectedBack() {
    story.replaced(A, 10_000);
    story.changed(of(master(B, true)), 10_000);
    story.changed(of(master(B, true), replica(A, false)), 11_000);
    story.reportDue(60_000);
    story.changed(of(master(B, true), replica(A, true)), 70_000);
    assertThat(told).containsExactly("old master a:1 60000");
  }

  @Test
  void oneThatIsAddedIsToldButNotThoseThatAreFoundAtTheStart() {
    story.changed(of(master(A, true), replica(B, true), replica(C, true)), 100);
    assertThat(told).isEmpty();
    story.changed(of(master(A, true), replica(B, true)), 200);
    story.changed(of(master(A, true), replica(B, true), replica(C, true)), 90_000);
    assertThat(told).containsExactly("added c:1");
  }
}
