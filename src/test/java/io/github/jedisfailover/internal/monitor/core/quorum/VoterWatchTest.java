package io.github.jedisfailover.internal.monitor.core.quorum;

import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_2;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.Script;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class VoterWatchTest {
  private static final NodeAddress STRANGER = new NodeAddress("10.0.1.9", 26379);

  private final Script s = new Script(true);

  private List<String> warnings() {
    return s.all(CoreAction.Note.class).stream()
        .filter(n -> n.level() == CoreAction.Level.WARNING)
        .map(note -> note.line("monitor"))
        .toList();
  }

  @Test
  void logsTheLossAndRecoveryOfVotersWhileTheMasterIsHealthy() {
    s.silent.add(PEER_1);
    s.run(3_000);
    assertThat(warnings())
        .singleElement()
        .asString()
        .startsWith("mymaster: Monitor " + PEER_1 + " does not answer")
        .contains("2 of 3 monitors can vote, and a failover needs 2");
    s.silent.add(PEER_2);
    s.run(9_000);
    assertThat(warnings())
        .last()
        .asString()
        .startsWith("mymaster: 1 of 3 monitors can vote: no failover possible")
        .contains(PEER_1.toString(), PEER_2.toString());
    s.silent.clear();
    s.run(2_500);
    assertThat(s.all(CoreAction.Note.class))
        .last()
        .extracting(note -> note.line("monitor"))
        .asString()
        .startsWith("mymaster: No longer true: 1 of 3 monitors")
        .endsWith("A failover is possible");
  }

  @Test
  void anUnlistedVoterIsLoggedOnceAndForgottenWhenItsHellosStop() {
    s.hello(STRANGER, 0, MASTER, 0);
    s.hello(STRANGER, 0, MASTER, 0);
    s.run(100);
    assertThat(warnings())
        .singleElement()
        .asString()
        .startsWith("mymaster: Monitor " + STRANGER + " also votes on this group");
    assertThat(s.master().strangers()).containsExactly(STRANGER);
    s.run(11_000);
    assertThat(s.master().strangers()).isEmpty();
  }
}
