package io.github.jedisfailover.internal.monitor.core;

import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.topology.NodeView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a frozen master is detected and how it is reported to clients after a failover. */
class FrozenMasterTest {
  private final Script script = new Script(true);

  @ParameterizedTest
  @ValueSource(ints = {0, 100, 200, 300, 400})
  void aFrozenMasterIsMarkedDownShortlyAfterDownAfterInEveryPingPhase(int phase) {
    script.run(phase);
    script.silent.add(MASTER);

    script.run(1_000);
    assertThat(script.events()).doesNotContain("+sdown");
    script.run(150);
    assertThat(script.events()).contains("+sdown");
  }

  /** The other voters can complete a failover before this one has marked the master down. */
  @ParameterizedTest
  @ValueSource(ints = {950, 1_600})
  void theOldMasterStaysUnreachableAfterTheFailoverUntilItAnswers(int silence) {
    script.silent.add(MASTER);
    script.run(silence);

    announceNewMaster();
    assertThat(oldMaster().reachable()).isFalse();
    assertThat(oldMasterFlags()).contains("disconnected");

    script.silent.clear();
    script.give(new CoreInput.Pong(Script.redis(MASTER), "PONG"));
    assertThat(oldMaster().reachable()).isTrue();
    assertThat(oldMasterFlags()).doesNotContain("disconnected");
  }

  /** Calls that were blocked by the pause of a switchover must still receive their replies. */
  @Test
  void aMasterThatWasOnlyPausedStaysReachable() {
    script.silent.add(MASTER);
    script.run(750);

    announceNewMaster();

    assertThat(oldMaster().reachable()).isTrue();
  }

  private void announceNewMaster() {
    script.reportMaster.add(REPLICA_1);
    script.hello(PEER_1, 5, REPLICA_1, 5);
  }

  private NodeView oldMaster() {
    return script.published().replicas().stream()
        .filter(node -> node.address().equals(MASTER))
        .findFirst()
        .orElseThrow();
  }

  private String oldMasterFlags() {
    return script.master().replicas().stream()
        .map(CoreView.Replica::instance)
        .filter(node -> node.address().equals(MASTER))
        .findFirst()
        .orElseThrow()
        .flags();
  }
}
