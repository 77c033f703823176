package io.github.jedisfailover.internal.monitor.core.failover;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_2;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.peer;
import static io.github.jedisfailover.internal.monitor.core.Script.redis;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.Script;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Hello;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.wire.HelloCodec;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A switchover is announced before its election, and is checked again before it begins. */
class SwitchoverNoticeRuleTest {
  private static final Order SWITCHOVER = new Order.Switchover(GROUP, Optional.empty());
  private static final long TICKET = 7;

  private final Script s = new Script(true);

  private void request() {
    s.give(new CoreInput.Operator(TICKET, SWITCHOVER));
  }

  private void assertRefused(String start) {
    s.run(2 * Times.SWITCHOVER_NOTICE);
    assertThat(s.all(CoreAction.AnswerOperator.class))
        .filteredOn(answer -> answer.ticket() == TICKET)
        .singleElement()
        .matches(a -> a.result() instanceof OrderResult.Refused r && r.text().startsWith(start));
    assertThat(s.all(CoreAction.PauseWrites.class)).isEmpty();
    assertThat(s.all(CoreAction.Note.class))
        .anyMatch(
            note ->
                note.text().startsWith("The switchover was aborted")
                    && note.text().contains(start));
  }

  @Test
  void theClientsAndTheOtherMonitorsAreNotifiedFirst() {
    request();
    s.run(Times.SWITCHOVER_NOTICE - Times.TICK);

    assertThat(s.all(CoreAction.AnnounceSwitchover.class))
        .containsExactly(new CoreAction.AnnounceSwitchover(GROUP, 0));
    assertThat(s.all(CoreAction.SayHello.class))
        .filteredOn(say -> say.hello().announcesSwitchover())
        .extracting(CoreAction.SayHello::target)
        .containsExactlyInAnyOrder(peer(PEER_1), peer(PEER_2));
    assertThat(s.events()).doesNotContain("+try-failover");
    assertThat(s.master().failoverState()).isEqualTo("wait_start");
    assertThat(s.order(SWITCHOVER)).asString().contains("INPROG");

    s.run(Times.TICK);
    assertThat(s.events()).contains("+try-failover");
  }

  @Test
  void anotherMonitorsAnnouncementCountsOnlyForTheCurrentEpoch() {
    for (long epoch : new long[] {0, 1}) {
      s.hello(PEER_1, 1, MASTER, 1);
      Hello hello = new Hello(PEER_1, "a".repeat(40), 1, GROUP, MASTER, epoch).asAnnouncement();
      s.give(
          new CoreInput.HelloHeard(
              HelloCodec.decode(HelloCodec.encode(hello)).orElseThrow(), true));
    }

    assertThat(s.all(CoreAction.AnnounceSwitchover.class))
        .containsExactly(new CoreAction.AnnounceSwitchover(GROUP, 1));
    assertThat(s.payloads("+switchover-announced"))
        .containsExactly("master mymaster 10.0.0.1 7000 1");
  }

  @Test
  void aResetCancelsIt() {
    request();
    s.order(new Order.Reset(List.of(GROUP)));
    assertRefused("ABORTED by a reset");
  }

  @Test
  void aMasterThatWasReplacedMeanwhileStays() {
    request();
    s.hello(PEER_1, 1, REPLICA_1, 1);
    assertRefused("ABORTED another monitor");
  }

  @Test
  void aMasterThatFailsMeanwhileIsNotPaused() {
    request();
    s.give(new CoreInput.LinkDown(redis(MASTER), "reset"));
    assertRefused("ERR the master is unreachable");
  }
}
