package io.github.jedisfailover.internal.monitor.core.failover;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.Script.peer;
import static io.github.jedisfailover.internal.monitor.core.Script.redis;
import static io.github.jedisfailover.internal.monitor.core.TestGroup.SYNCED;
import static io.github.jedisfailover.internal.monitor.core.TestNode.ID;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.TestGroup;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Startup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without {@code copies}. The first replica is preferred, and the second one is ahead. */
class PrioritySwitchoverRuleTest {
  private final TestGroup g = TestGroup.running();

  private void failOverToTheSecondReplica(int priorityOfFirst) {
    g.script.priorities.put(REPLICA_1, priorityOfFirst);
    g.script.offsets.put(REPLICA_1, 500L);
    g.script.data.put(REPLICA_1, new Data(ID, 7, false, 500, "", 0, Startup.UNKNOWN));
    g.loseMaster();
    g.elect(1);
    assertThat(g.promoted()).containsExactly(REPLICA_2);
    g.promote(REPLICA_2);
    g.script.offsets.clear();
    g.script.data.put(REPLICA_1, SYNCED);
  }

  @Test
  void switchesOverToThePreferredReplicaAfterADelay() {
    failOverToTheSecondReplica(1);
    g.run(4_500);
    assertThat(g.script.payloads("+try-failover")).hasSize(1);
    g.run(2_000);
    g.script.give(new CoreInput.PeerAnswered(peer(PEER_1), GROUP, false, "me", 2));
    g.run(500);
    assertThat(g.script.all(CoreAction.PauseWrites.class))
        .extracting(CoreAction.PauseWrites::target)
        .containsExactly(redis(REPLICA_2));
    assertThat(g.promoted()).containsExactly(REPLICA_2, REPLICA_1);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100, 200})
  void staysIfNoReplicaIsPreferred(int priority) {
    failOverToTheSecondReplica(priority);
    g.run(30_000);
    assertThat(g.script.payloads("+try-failover")).hasSize(1);
  }

  @Test
  void waitsUntilThePreferredReplicaIsLinkedAndTriesOnce() {
    failOverToTheSecondReplica(1);
    g.script.linkDown.put(REPLICA_1, 1L);
    g.run(20_000);
    assertThat(g.script.payloads("+try-failover")).hasSize(1);
    g.script.linkDown.clear();
    g.run(60_000);
    assertThat(g.script.payloads("+try-failover")).hasSize(2);
  }

  @Test
  void aMonitorThatDidNotLeadTheFailoverDoesNotSwitchOver() {
    g.script.priorities.put(REPLICA_1, 1);
    g.loseMaster();
    g.promote(REPLICA_2);
    g.runConfirmed(30_000, 1, REPLICA_2);
    assertThat(g.script.events()).contains("+switch-master").doesNotContain("+try-failover");
  }
}
