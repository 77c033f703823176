package io.github.jedisfailover.internal.client.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AvoidLogRuleTest {
  private static final NodeAddress REPLICA = new NodeAddress("10.0.0.2", 6379);
  private static final Map<NodeAddress, AvoidReason> STALLED = Map.of(REPLICA, AvoidReason.STALLED);

  private final List<String> lines = new ArrayList<>();
  private final AvoidLogRule rule =
      new AvoidLogRule(
          new AvoidLogRule.Output() {
            @Override
            public void avoided(NodeAddress replica, AvoidReason reason) {
              lines.add(reason.word());
            }

            @Override
            public void usedAgain(NodeAddress replica) {
              lines.add("used");
            }
          });

  private static TopologySnapshot snapshot(boolean reachable) {
    NodeView replica = new NodeView(REPLICA, NodeRole.REPLICA, reachable, true, false);
    return new TopologySnapshot(new TopologySnapshot.Version(0, 1), List.of(replica));
  }

  @Test
  void repeatedStallsAreLoggedOnceAMinuteAndALastingOneIsNotOmitted() {
    for (long millis = 0; millis < 50_000; millis += 10_000) {
      rule.changed(snapshot(true), STALLED, millis);
      rule.changed(snapshot(true), Map.of(), millis + 1_000);
    }
    rule.changed(snapshot(true), STALLED, 55_000);
    assertThat(lines).containsExactly("stalled", "used");
    assertThat(rule.hasPendingReport()).isTrue();

    rule.reportDue(60_000);
    rule.reportDue(200_000);
    assertThat(lines).containsExactly("stalled", "used", "stalled");
    assertThat(rule.hasPendingReport()).isFalse();
  }

  @Test
  void anUnreachableReplicaIsNotLoggedAndAnotherReasonIs() {
    rule.changed(snapshot(false), STALLED, 0);
    assertThat(lines).isEmpty();
    rule.changed(snapshot(true), STALLED, 1);
    rule.changed(snapshot(true), Map.of(REPLICA, AvoidReason.DIVERGED), 2);
    assertThat(lines).containsExactly("stalled", "diverged");
  }
}
