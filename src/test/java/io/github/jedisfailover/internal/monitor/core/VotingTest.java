package io.github.jedisfailover.internal.monitor.core;

import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_2;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.peer;
import static io.github.jedisfailover.internal.monitor.core.Script.redis;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who is voted for, when, and what a voter without memory may do. */
class VotingTest {
  private static final String ABORT = "-failover-abort-not-elected";

  @Test
  void storesItsVoteBeforeItAsksOrAnswers() {
    Script s = new Script(true);
    List<CoreAction> answer = s.give(new CoreInput.PeerAsked(7, MASTER, 3, "candidate"));

    assertThat(answer.stream().map(a -> a.getClass().getSimpleName()))
        .containsSubsequence("Persist", "AnswerPeer");
    assertThat(s.all(CoreAction.AnswerPeer.class))
        .containsExactly(new CoreAction.AnswerPeer(7, false, "candidate", 3));
    PersistentState stored = s.all(CoreAction.Persist.class).get(lastIndex(s)).state();
    assertThat(stored.currentEpoch()).isEqualTo(3);
    assertThat(stored.group(Script.GROUP).orElseThrow().leaderEpoch()).isEqualTo(3);
  }

  private static int lastIndex(Script s) {
    return s.all(CoreAction.Persist.class).size() - 1;
  }

  /** Clients ask so several times a second: the master must not feel it. */
  @Test
  void whoAsksForTheLastVoteGetsNoneAndCausesNoLook() {
    Script s = new Script(true);
    s.run(300);
    s.give(new CoreInput.PeerAsked(7, MASTER, 3, "candidate"));
    s.run(300);
    int looks = s.all(CoreAction.AskInfo.class).size();
    int stored = s.all(CoreAction.Persist.class).size();
    s.give(new CoreInput.PeerAsked(8, MASTER, 0, "nobody"));

    assertThat(s.all(CoreAction.AnswerPeer.class))
        .contains(new CoreAction.AnswerPeer(8, false, "candidate", 3));
    assertThat(s.all(CoreAction.AskInfo.class)).hasSize(looks);
    assertThat(s.all(CoreAction.Persist.class)).hasSize(stored);
  }

  @Test
  void saysThatItGivesNoVoteWhenItCannotStoreOne() {
    Script s = new Script(true);
    s.diskFull = true;
    s.give(new CoreInput.PeerAsked(7, MASTER, 3, "candidate"));
    s.diskFull = false;
    s.give(new CoreInput.PeerAsked(8, MASTER, 3, "candidate"));
    s.give(new CoreInput.PeerAsked(9, MASTER, 4, "candidate"));

    assertThat(s.all(CoreAction.AnswerPeer.class))
        .containsExactly(
            new CoreAction.AnswerPeer(7, false, "*", 3),
            new CoreAction.AnswerPeer(8, false, "*", 3),
            new CoreAction.AnswerPeer(9, false, "candidate", 4));
  }

  @Test
  void leavesElectionsToTheOthersUntilItsDiskTakesTheState() {
    Script s = new Script(true);
    s.diskFull = true;
    masterDies(s);
    s.run(20_000);
    assertThat(candidacies(s)).as("it did not know").isEqualTo(1);
    assertThat(s.all(CoreAction.AskPeer.class)).noneMatch(a -> !a.candidate().equals("*"));
    assertThat(s.core.view(s.now).canVote()).isFalse();
    assertThat(s.order(new Order.Failover(Script.GROUP)))
        .isEqualTo(
            new OrderResult.Refused(
                "ERR this monitor cannot save its votes. Check its log, and use another monitor"));

    s.diskFull = false;
    s.run(5_100);
    s.give(new CoreInput.PeerAnswered(peer(PEER_1), Script.GROUP, true, "*", 0));
    s.run(200);
    assertThat(candidacies(s)).isEqualTo(2);
    assertThat(s.core.view(s.now).canVote()).isTrue();
  }

  /** It could not vote for that one, which may have been elected without it. */
  @Test
  void whoeverStoodWhileItHadNoMemoryGoesFirst() {
    Script s = new Script(false);
    s.run(2_000);
    s.members(PEER_1);
    s.members(PEER_2);
    s.hello(PEER_1, 0, MASTER, 0);
    s.silent.add(MASTER);
    s.give(new CoreInput.LinkDown(redis(MASTER), "reset"));
    s.run(1_100);
    s.give(new CoreInput.PeerAsked(1, MASTER, 1, "a"));
    s.hello(PEER_2, 1, MASTER, 0);
    assertThat(s.core.view(s.now).canVote()).isTrue();

    s.give(new CoreInput.PeerAnswered(peer(PEER_1), Script.GROUP, true, "a", 1));
    s.run(800);
    assertThat(s.events()).contains("+odown").doesNotContain("+try-failover");
    s.run(1_000);
    assertThat(candidacies(s)).isEqualTo(1);
  }

  @Test
  void withoutMemoryItVotesOnlyAfterHearingEverybodyAndOnlyInHigherEpochs() {
    Script s = new Script(false);
    s.run(2_000);
    s.members(PEER_1);
    s.members(PEER_2);
    s.hello(PEER_1, 6, MASTER, 0);
    s.give(new CoreInput.PeerAsked(1, MASTER, 7, "a"));
    assertThat(s.all(CoreAction.Persist.class)).as("nothing to remember yet").isEmpty();
    s.hello(PEER_2, 5, MASTER, 0);
    s.give(new CoreInput.PeerAsked(2, MASTER, 7, "a"));
    s.give(new CoreInput.PeerAsked(3, MASTER, 8, "a"));

    assertThat(s.all(CoreAction.AnswerPeer.class))
        .containsExactly(
            new CoreAction.AnswerPeer(1, false, "*", 0),
            new CoreAction.AnswerPeer(2, false, "*", 7),
            new CoreAction.AnswerPeer(3, false, "a", 8));
  }

  /** Down for this voter and for the first peer: the failover begins. */
  private static Script candidate() {
    Script s = new Script(true);
    masterDies(s);
    return s;
  }

  private static void masterDies(Script s) {
    s.silent.add(MASTER);
    s.give(new CoreInput.LinkDown(redis(MASTER), "reset"));
    s.run(1_100);
    s.give(new CoreInput.PeerAnswered(peer(PEER_1), Script.GROUP, true, "*", 0));
    s.run(150);
    assertThat(s.events()).contains("+try-failover");
  }

  private static long candidacies(Script s) {
    return s.events().stream().filter("+try-failover"::equals).count();
  }

  @Test
  void standsAgainSoonAfterASplitVote() {
    Script s = candidate();
    s.give(new CoreInput.PeerAnswered(peer(PEER_1), Script.GROUP, true, "one", 1));
    s.run(100);
    assertThat(s.events()).as("the second may still vote for us").doesNotContain(ABORT);

    s.give(new CoreInput.PeerAnswered(peer(PEER_2), Script.GROUP, true, "two", 1));
    s.run(25);
    assertThat(s.events()).contains(ABORT);
    assertThat(candidacies(s)).isEqualTo(1);
    s.run(700);
    assertThat(candidacies(s)).isEqualTo(2);
    assertThat(s.core.view(s.now).currentEpoch()).isEqualTo(2);
  }

  /** It cannot store a vote, and the two others voted for themselves. */
  @Test
  void aVoterThatAbstainsDoesNotHoldUpTheOthers() {
    Script s = candidate();
    s.give(new CoreInput.PeerAnswered(peer(PEER_1), Script.GROUP, true, "one", 1));
    s.give(new CoreInput.PeerAnswered(peer(PEER_2), Script.GROUP, true, "*", 1));
    s.run(800);
    assertThat(candidacies(s)).isEqualTo(2);
  }

  @Test
  void aVoteThatWasToldCountsThoughThePeerForgotIt() {
    Script s = candidate();
    s.give(new CoreInput.LinkDown(peer(PEER_2), "refused"));
    s.give(new CoreInput.PeerAnswered(peer(PEER_1), Script.GROUP, true, "me", 1));
    assertThat(s.events()).contains("+elected-leader");
  }

  @Test
  void aVoterThatCannotBeReachedDoesNotDecideASplitVote() {
    Script s = candidate();
    s.give(new CoreInput.LinkDown(peer(PEER_2), "refused"));
    s.give(new CoreInput.PeerAnswered(peer(PEER_1), Script.GROUP, true, "one", 1));
    s.run(800);
    assertThat(candidacies(s)).isEqualTo(2);
  }

  @Test
  void doesNotStandAgainInTheWayOfAWinner() {
    Script s = candidate();
    s.give(new CoreInput.PeerAnswered(peer(PEER_1), Script.GROUP, true, "one", 1));
    s.give(new CoreInput.PeerAnswered(peer(PEER_2), Script.GROUP, true, "one", 1));
    s.run(4_000);
    assertThat(candidacies(s)).isEqualTo(1);
  }

  @Test
  void withoutMemoryLearnsTheMembersFromTheOthersBeforeItVotes() {
    NodeAddress away = new NodeAddress("10.0.0.9", 7000);
    Script s = new Script(false, away);
    s.run(2_000);
    s.hello(PEER_1, 6, MASTER, 0);
    s.hello(PEER_2, 6, MASTER, 0);
    assertThat(s.all(CoreAction.AskMembers.class))
        .extracting(a -> a.peer().address())
        .contains(PEER_1, PEER_2);
    s.members(PEER_1);
    assertThat(s.core.view(s.now).canVote()).as("one has not told yet").isFalse();

    s.members(PEER_2, away, REPLICA_1);
    assertThat(s.core.view(s.now).canVote()).isTrue();
    s.reportMaster.add(away);
    s.hello(PEER_1, 0, MASTER, 0);
    s.run(12_000);
    assertThat(s.all(CoreAction.MakeReplicaOf.class))
        .as("a member that came back as a master of its own")
        .anyMatch(a -> a.target().address().equals(away));
  }

  @Test
  void asksNobodyForMembersOfAGroupThatItRemembers() {
    PersistentState stored =
        new PersistentState(
            "me",
            3,
            List.of(
                new PersistentState.Group(
                    Script.GROUP, MASTER, 3, 3, List.of(REPLICA_1), List.of())));
    Script s = new Script(stored, true);

    assertThat(s.all(CoreAction.AskMembers.class)).isEmpty();
  }
}
