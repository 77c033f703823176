package io.github.jedisfailover.internal.monitor.core.quorum;

import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.Script;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import java.util.List;
import org.junit.jupiter.api.Test;

class MasterDownReasonTest {
  private final Script s = new Script(true);

  private String reason() {
    List<CoreAction.PublishTopology> all = s.all(CoreAction.PublishTopology.class);
    return all.get(all.size() - 1).trouble();
  }

  @Test
  void noReasonIsReportedForAHealthyMaster() {
    s.run(5_000);
    assertThat(reason()).isEmpty();
  }

  @Test
  void theReasonIncludesTheLatestConnectionError() {
    s.silent.add(MASTER);
    s.give(new CoreInput.LinkDown(Script.redis(MASTER), "Unexpected end of stream."));
    assertThat(reason()).isEqualTo("does not answer (Unexpected end of stream)");
    s.give(new CoreInput.LinkDown(Script.redis(MASTER), "Connection refused"));
    assertThat(reason()).isEqualTo("does not answer (Connection refused)");
  }

  @Test
  void theReasonForAFrozenMasterHasNoEmptyParentheses() {
    s.silent.add(MASTER);
    s.run(2_500);
    assertThat(reason()).startsWith("does not answer").doesNotContain("()");
  }

  @Test
  void theReasonIsKeptIfTheMasterRecoversAfterThisMonitorHasVoted() {
    s.silent.add(MASTER);
    s.run(2_500);
    s.give(new CoreInput.PeerAsked(1, MASTER, 1, "another"));
    thaw();
    s.hello(Script.PEER_1, 1, Script.REPLICA_1, 1);
    assertThat(reason()).startsWith("does not answer");
  }

  @Test
  void anOutageThatEndedBeforeASwitchoverIsNotReportedAsItsReason() {
    s.silent.add(MASTER);
    s.run(2_500);
    thaw();
    s.give(new CoreInput.PeerAsked(1, MASTER, 1, "another"));
    s.hello(Script.PEER_1, 1, Script.REPLICA_1, 1);
    assertThat(reason()).isEmpty();
  }

  private void thaw() {
    s.silent.remove(MASTER);
    s.give(new CoreInput.Pong(Script.redis(MASTER), "PONG"));
    s.run(100);
  }
}
