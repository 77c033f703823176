package io.github.jedisfailover.internal.monitor.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The order in which a slow node receives the commands of a leader or a voter. */
class CommandOrderTest {
  private static final Target.Redis NODE =
      new Target.Redis("orders", new NodeAddress("127.0.0.1", 7000));
  private static final ElectionAction DETACH = execute(new CoreAction.Detach(NODE));
  private static final ElectionAction PROMOTE = execute(new CoreAction.MakeMaster(NODE, false));
  private static final ElectionAction INFO = execute(new CoreAction.AskInfo(NODE));
  private static final ElectionAction HEARTBEAT =
      new ElectionAction.Send(1, List.of(List.of("PUBLISH", "channel", "text")));

  @Test
  void aRetryKeepsItsPosition() {
    assertThat(sent(DETACH, INFO, HEARTBEAT, DETACH, INFO, HEARTBEAT))
        .containsExactly(DETACH, INFO, HEARTBEAT, HEARTBEAT);
  }

  @Test
  void aRetryDoesNotOvertakeARoleChange() {
    assertThat(sent(DETACH, PROMOTE, DETACH)).containsExactly(PROMOTE, DETACH);
  }

  @Test
  void theInfoThatChecksAReconnectionFollowsIt() {
    ElectionAction reconnect = execute(new CoreAction.DropMasterLink(NODE));
    ElectionAction check = execute(new CoreAction.AskInfo(NODE, 7));

    assertThat(sent(INFO, reconnect, check, HEARTBEAT, check))
        .containsExactly(reconnect, check, HEARTBEAT);
  }

  @Test
  void twoRetriesThatBothDetachKeepTheirPositions() {
    ElectionAction guard = execute(new CoreAction.Follow(NODE, CoreAction.Detach.NOBODY));

    assertThat(sent(DETACH, guard, INFO, HEARTBEAT, DETACH, guard, INFO))
        .containsExactly(DETACH, guard, INFO, HEARTBEAT);
  }

  @Test
  void aVotersSecondPauseDoesNotOvertakeTheEndOfTheFirst() throws InterruptedException {
    CoreAction pause = new CoreAction.PauseWrites(NODE, 1_500);
    CoreAction resume = new CoreAction.ResumeWrites(NODE);
    LinkQueue queue = new LinkQueue();
    List.of(pause, resume, pause).forEach(queue::offer);

    assertThat(queue.take()).contains(resume);
    assertThat(queue.take()).contains(pause);
  }

  @Test
  void anotherRoleReplacesTheEarlierOneAtTheEnd() {
    ElectionAction demote =
        execute(new CoreAction.MakeReplicaOf(NODE, new NodeAddress("127.0.0.1", 7001), false));

    assertThat(sent(PROMOTE, HEARTBEAT, demote)).containsExactly(HEARTBEAT, demote);
  }

  private static ElectionAction execute(CoreAction.ToLink action) {
    return new ElectionAction.Execute(1, action);
  }

  private static List<ElectionAction> sent(ElectionAction... offered) {
    ElectionQueue queue = new ElectionQueue();
    List.of(offered).forEach(queue::add);
    List<ElectionAction> sent = new ArrayList<>();
    while (!queue.isEmpty()) {
      sent.add(queue.remove());
    }
    return sent;
  }
}
