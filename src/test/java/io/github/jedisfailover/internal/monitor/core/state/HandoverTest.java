package io.github.jedisfailover.internal.monitor.core.state;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.Script.peer;
import static io.github.jedisfailover.internal.monitor.core.Script.redis;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.Script;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Hello;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import io.github.jedisfailover.internal.monitor.core.message.RequiredCommand;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.GlobalSettings;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The pause, the change of roles, and every way in which a planned switchover can end. */
class HandoverTest {
  private static final long TICKET = -7;
  private static final String GIVEN_UP = "-failover-abort-slave-timeout";
  private static final String SLOW = ". That node, the network or this monitor's process is slow";
  private static final String DOUBT =
      ". Check the master. If it has failed, writes block until it is replaced";

  private final Script s = new Script(true);

  private void switchover(NodeAddress to) {
    Order order = new Order.Switchover(GROUP, Optional.ofNullable(to));
    s.give(new CoreInput.Operator(TICKET, order));
    s.passNotice();
  }

  /** The peer votes for whoever asked it last. */
  private void vote() {
    List<CoreAction.AskPeer> asked = s.all(CoreAction.AskPeer.class);
    long epoch = asked.get(asked.size() - 1).epoch();
    s.give(new CoreInput.PeerAnswered(peer(PEER_1), GROUP, false, "me", epoch));
  }

  private List<OrderResult> answers() {
    return s.all(CoreAction.AnswerOperator.class).stream()
        .filter(a -> a.ticket() == TICKET)
        .map(CoreAction.AnswerOperator::result)
        .toList();
  }

  private List<String> warnings() {
    return s.all(CoreAction.Note.class).stream()
        .filter(note -> note.level() == CoreAction.Level.WARNING)
        .map(CoreAction.Note::text)
        .toList();
  }

  /** The operator and the log get the cause, and Sentinel's clients get only the event. */
  private void assertAborted(String code, String cause) {
    assertThat(answers())
        .containsExactly(new OrderResult.Refused("ABORTED " + code + ". " + cause));
    assertThat(warnings()).containsOnlyOnce("The switchover was aborted. " + cause);
    if (code.startsWith("-")) {
      assertThat(s.payloads(code)).containsExactly("master %s 10.0.0.1 7000".formatted(GROUP));
    }
  }

  private void leads(NodeAddress node) {
    s.reportMaster.add(node);
    s.info(node);
  }

  private List<String> orders() {
    return s.actions.stream()
        .map(a -> a.getClass().getSimpleName())
        .filter(
            List.of("PauseWrites", "MakeMaster", "StepDown", "ResumeWrites", "DismissClients")
                ::contains)
        .toList();
  }

  @Test
  void pausesWaitsForTheLastWritePromotesAndDemotesBeforeAnybodyIsTold() {
    s.offsets.put(MASTER, 2_000L);
    switchover(REPLICA_2);
    vote();
    s.run(200);
    assertThat(orders()).as("writes are missing").containsExactly("PauseWrites");

    s.offsets.put(REPLICA_2, 2_000L);
    s.run(50);
    assertThat(orders()).containsExactly("PauseWrites", "MakeMaster");
    assertThat(s.all(CoreAction.MakeMaster.class).get(0).target()).isEqualTo(redis(REPLICA_2));
    s.silent.add(MASTER);
    leads(REPLICA_2);
    assertThat(orders()).containsExactly("PauseWrites", "MakeMaster", "StepDown");
    assertThat(s.published().master().orElseThrow().address()).isEqualTo(MASTER);
    assertThat(answers()).isEmpty();

    s.silent.clear();
    s.run(300);
    assertThat(s.published().master().orElseThrow().address()).isEqualTo(REPLICA_2);
    assertThat(s.published().version().configEpoch()).isEqualTo(1);
    assertThat(answers()).containsExactly(new OrderResult.Done());
    s.run(500);
    assertThat(orders()).as("calls in flight get their replies").doesNotContain("DismissClients");
    s.run(600);
    assertThat(orders()).contains("DismissClients");
    s.run(4_000);
    assertThat(s.events()).contains("+failover-end", "+switch-master");
    assertThat(orders()).containsOnlyOnce("DismissClients").doesNotContain("ResumeWrites");
    assertThat(s.all(CoreAction.PublishTopology.class))
        .as("no reason for a failover is logged")
        .filteredOn(p -> p.snapshot().version().configEpoch() == 1)
        .extracting(CoreAction.PublishTopology::trouble)
        .containsOnly("");
    assertThat(warnings()).isEmpty();
  }

  @Test
  void clientsAreDisconnectedAlthoughAnotherReplicaIsNotReconfiguredYet() {
    switchover(REPLICA_2);
    vote();
    s.run(50);
    s.withoutInfo.add(REPLICA_1);
    leads(REPLICA_2);
    s.run(1_300);

    assertThat(s.events()).contains("+promoted-slave").doesNotContain("+failover-end");
    assertThat(s.all(CoreAction.DismissClients.class))
        .containsExactly(new CoreAction.DismissClients(redis(MASTER)));
  }

  @Test
  void theFailoverCountsAsRunningForThreeSecondsWhileTheTargetsInfoIsOutstanding() {
    switchover(REPLICA_2);
    vote();
    s.run(50);
    s.withoutInfo.add(MASTER);
    leads(REPLICA_2);
    for (int i = 0; i < 200 && !s.events().contains("+switch-master"); i++) {
      s.run(10);
    }
    assertThat(s.events()).contains("+switch-master");

    switchover(MASTER);
    s.run(3_000);
    switchover(MASTER);

    assertThat(answers())
        .containsExactly(
            new OrderResult.Done(),
            new OrderResult.Refused("INPROG Failover already in progress"),
            new OrderResult.Refused("NOGOODSLAVE No suitable replica to promote"));
  }

  /** One that has just joined looked as good as the other when it was last asked. */
  @Test
  void choosesTheReplicaThatHasMostNow() {
    s.offsets.put(MASTER, 2_000L);
    s.offsets.put(REPLICA_2, 2_000L);
    switchover(null);
    vote();
    s.run(300);
    assertThat(s.all(CoreAction.MakeMaster.class))
        .containsExactly(new CoreAction.MakeMaster(redis(REPLICA_2), false));
  }

  @Test
  void givesUpWhenTheReplicaStaysBehind() {
    s.offsets.put(MASTER, 2_000L);
    switchover(REPLICA_1);
    vote();
    s.run(1_000);
    assertThat(orders()).containsExactly("PauseWrites", "ResumeWrites");
    assertAborted(
        GIVEN_UP,
        "The replica %s did not catch up within 500 ms. It was 1000 bytes behind in its last reply"
            .formatted(REPLICA_1));
    assertThat(s.published().master().orElseThrow().address()).isEqualTo(MASTER);
  }

  @Test
  void namesAMasterThatHasExitedInThePause() {
    s.offsets.put(MASTER, 2_000L);
    switchover(REPLICA_1);
    vote();
    s.run(50);
    s.silent.add(MASTER);
    s.give(
        new CoreInput.LinkDown(redis(MASTER), "Connection reset", CoreInput.LinkDown.Sign.CLOSED));
    s.run(1_000);
    assertAborted(
        GIVEN_UP,
        "This monitor lost its connection to the master " + MASTER + " (Connection reset)" + DOUBT);
  }

  @Test
  void namesAMasterThatIsDown() {
    switchover(REPLICA_1);
    s.silent.add(MASTER);
    s.run(2_500);
    vote();
    s.run(1_000);
    assertThat(answers())
        .singleElement()
        .asString()
        .contains("ABORTED ", MASTER + " does not answer. Writes block until it recovers");
  }

  @Test
  void namesAMasterThatNeverAnswersThePause() {
    s.pauseRefusal = null;
    switchover(REPLICA_1);
    vote();
    s.run(1_000);
    assertAborted(
        GIVEN_UP,
        "This monitor received no confirmation of the write pause from the master %s within 500 ms%s%s"
            .formatted(MASTER, SLOW, DOUBT));
  }

  /** The master has replied in time, and the monitor reads the reply after its deadline. */
  @Test
  void aStarvedMonitorDoesNotBlameTheMaster() {
    s.pauseRefusal = null;
    switchover(REPLICA_1);
    vote();
    s.run(50);
    s.now += 600;
    s.give(new CoreInput.WritesPaused(redis(MASTER), ""));
    s.info(MASTER);
    s.run(100);
    assertThat(answers())
        .singleElement()
        .asString()
        .contains("ABORTED " + GIVEN_UP, "this monitor's process is slow")
        .doesNotContain("does not answer");
  }

  @Test
  void namesAReplicaThatDoesNotReply() {
    s.offsets.put(MASTER, 2_000L);
    s.pauseRefusal = null;
    switchover(REPLICA_1);
    vote();
    s.run(50);
    s.silent.add(REPLICA_1);
    s.give(new CoreInput.WritesPaused(redis(MASTER), ""));
    s.info(MASTER);
    s.run(600);
    assertAborted(
        GIVEN_UP,
        "This monitor received no replication offset from the replica %s within 500 ms%s"
            .formatted(REPLICA_1, SLOW));
  }

  @Test
  void namesAReplicaThatIsDisconnected() {
    s.offsets.put(MASTER, 2_000L);
    switchover(REPLICA_1);
    vote();
    s.run(50);
    s.give(new CoreInput.LinkDown(redis(REPLICA_1), "Connection refused"));
    s.run(600);
    assertAborted(
        GIVEN_UP,
        "This monitor lost its connection to the replica " + REPLICA_1 + " (Connection refused)");
  }

  @Test
  void namesAReplicaThatRejectsItsPromotion() {
    switchover(REPLICA_1);
    vote();
    s.run(50);
    s.give(
        new CoreInput.OrdersTried(
            redis(REPLICA_1), Map.of(RequiredCommand.ROLE, RequiredCommand.Refusal.FORBIDDEN)));
    s.run(50);
    assertAborted(
        GIVEN_UP,
        "The replica %s rejected its promotion. Check the ACL permissions of the monitors' user, and renamed commands"
            .formatted(REPLICA_1));
  }

  @Test
  void namesAReplicaThatHasRestarted() {
    switchover(REPLICA_1);
    vote();
    s.run(50);
    s.restarts.put(REPLICA_1, 1);
    leads(REPLICA_1);
    assertAborted(
        GIVEN_UP,
        "The replica %s may have restarted or lost its data since it was selected"
            .formatted(REPLICA_1));
  }

  /** With {@code copies}, the master steps down detached. */
  @Test
  void anotherVoterSeesNoFailureOfTheMaster() {
    s.run(2_500);
    Hello hello = new Hello(PEER_1, "id-" + PEER_1.host(), 0, GROUP, MASTER, 0);
    s.give(new CoreInput.HelloHeard(hello.asAnnouncement(), true));
    s.run(Times.SWITCHOVER_NOTICE);
    s.reportMaster.remove(MASTER);
    s.strays.put(MASTER, CoreAction.Detach.NOBODY);
    s.info(MASTER);
    leads(REPLICA_1);
    s.run(200);
    s.hello(PEER_1, 1, REPLICA_1, 1);

    assertThat(s.published().master().orElseThrow().address()).isEqualTo(REPLICA_1);
    assertThat(s.all(CoreAction.PublishTopology.class))
        .filteredOn(p -> p.snapshot().version().configEpoch() == 1)
        .extracting(CoreAction.PublishTopology::trouble)
        .containsOnly("");
    assertThat(warnings()).isEmpty();
  }

  /** In node election, the previous leader can close a connection of its successor. */
  @Test
  void aConnectionThatWasLostBeforeThePauseMakesNoFailover() {
    switchover(REPLICA_1);
    s.give(new CoreInput.LinkDown(redis(MASTER), "Unexpected end of stream"));
    s.give(new CoreInput.LinkUp(redis(MASTER)));
    vote();
    s.run(50);
    leads(REPLICA_1);
    s.run(5_000);

    assertThat(answers()).containsExactly(new OrderResult.Done());
    assertThat(s.all(CoreAction.PublishTopology.class))
        .filteredOn(p -> p.snapshot().version().configEpoch() == 1)
        .extracting(CoreAction.PublishTopology::trouble)
        .containsOnly("");
  }

  @Test
  void aMasterThatStaysDetachedIsReported() {
    s.run(2_500);
    s.reportMaster.remove(MASTER);
    s.strays.put(MASTER, CoreAction.Detach.NOBODY);
    s.info(MASTER);
    s.run(25_000);

    assertThat(s.all(CoreAction.PublishTopology.class))
        .extracting(CoreAction.PublishTopology::trouble)
        .contains("is a replica that is detached from replication");
  }

  @Test
  void namesALaterElection() {
    switchover(REPLICA_1);
    s.hello(PEER_1, 5, REPLICA_1, 5);
    assertThat(answers())
        .as("the requested node is the master")
        .containsExactly(new OrderResult.Done());
    assertThat(warnings()).isEmpty();

    s.actions.clear();
    s.reportMaster.replaceAll(node -> REPLICA_1);
    s.followed = REPLICA_1;
    s.run(4_000);
    switchover(REPLICA_2);
    s.hello(PEER_1, 9, REPLICA_1, 9);
    assertAborted(
        "by a newer configuration", "A later election has chosen " + REPLICA_1 + " as the master");
  }

  @Test
  void takesThePromotionBackWhenItIsSeenAfterThePause() {
    switchover(REPLICA_1);
    vote();
    s.run(50);
    assertThat(orders()).containsExactly("PauseWrites", "MakeMaster");
    s.silent.add(REPLICA_1);
    s.run(900);
    assertThat(s.all(CoreAction.MakeReplicaOf.class))
        .containsExactly(new CoreAction.MakeReplicaOf(redis(REPLICA_1), MASTER, true));
    assertAborted(
        GIVEN_UP,
        "The write pause of 750 ms ended before this monitor saw the promotion of the replica "
            + REPLICA_1);
    leads(REPLICA_1);
    assertThat(s.events()).doesNotContain("+promoted-slave");
  }

  @Test
  void aMasterThatDiesWhenTheReplicaLeadsIsReplacedAsInAnyFailover() {
    switchover(REPLICA_1);
    vote();
    s.run(50);
    s.silent.add(MASTER);
    leads(REPLICA_1);
    s.run(1_500);
    assertThat(s.events()).contains("+promoted-slave");
    assertThat(answers()).containsExactly(new OrderResult.Done());
  }

  @Test
  void nothingIsPausedWithoutAMajority() {
    switchover(REPLICA_1);
    s.run(6_000);
    assertThat(orders()).isEmpty();
    assertAborted(
        "-failover-abort-not-elected",
        "A majority of the monitors did not vote for this one within 5000 ms");
  }

  @Test
  void aServerThatCannotPauseEndsASwitchoverButNotAFailover() {
    s.pauseRefusal = "ERR syntax error";
    switchover(REPLICA_1);
    vote();
    s.run(100);
    assertThat(orders()).containsExactly("PauseWrites");
    assertAborted(GIVEN_UP, "The master " + MASTER + " rejected CLIENT PAUSE (ERR syntax error)");

    s.order(new Order.Failover(GROUP));
    s.passNotice();
    s.run(300);
    assertThat(orders()).containsExactly("PauseWrites", "PauseWrites", "MakeMaster");
    assertThat(warnings()).hasSize(2).last().asString().contains("rejected CLIENT PAUSE");
  }

  @Test
  void refusesATargetThatIsNoReplica() {
    switchover(PEER_1);
    assertThat(answers())
        .containsExactly(new OrderResult.Refused("NOGOODSLAVE No suitable replica to promote"));
  }

  @Test
  void nothingIsSaidToAPausedMaster() {
    s.offsets.put(MASTER, 2_000L);
    s.run(1_400 - Times.SWITCHOVER_NOTICE);
    switchover(REPLICA_1);
    vote();
    int before = s.all(CoreAction.SayHello.class).size();
    s.run(450);
    List<CoreAction.SayHello> said = s.all(CoreAction.SayHello.class);
    assertThat(said.subList(before, said.size()))
        .isNotEmpty()
        .noneMatch(a -> a.target().equals(redis(MASTER)));
  }

  @Test
  void sentinelsOwnRulesNeitherPauseNorDemote() {
    Script plain = Script.discovering(Departures.NONE, GlobalSettings.DEFAULT, GROUP);
    plain.order(new Order.Failover(GROUP));
    plain.run(100);
    assertThat(plain.all(CoreAction.PauseWrites.class)).isEmpty();
    assertThat(plain.all(CoreAction.MakeMaster.class)).hasSize(1);
  }
}
