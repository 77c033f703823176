package io.github.jedisfailover.internal.monitor.core;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_2;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.peer;
import static io.github.jedisfailover.internal.monitor.core.TestNode.ID;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.SyncReplicaReport;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.state.SettleEpochs;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A voter starts without stored state, and the second peer never answers. */
class VotingWithoutStateTest {
  private TestGroup g;

  private void start(int copies) {
    g =
        new TestGroup(
            TestGroup.SETTINGS.with(MasterOption.COPIES, copies),
            TestGroup.NO_STATE,
            false,
            Departures.ALL);
    g.script.silent.add(PEER_2);
    g.script.give(new CoreInput.LinkDown(peer(PEER_2), "refused"));
    g.watch();
  }

  private void runWithFirstPeer(long millis) {
    g.script.members(PEER_1);
    g.script.give(
        new CoreInput.CopiesTold(
            peer(PEER_1), GROUP, new SyncReplicaReport(1, 0, ID, Set.of(), Set.of())));
    g.runConfirmed(millis, 0, MASTER);
  }

  private CoreView view() {
    return g.script.core.view(g.script.now);
  }

  @Test
  void canVoteAfterTwoElectionTimeoutsIfItHasReachedAMajority() {
    start(0);
    runWithFirstPeer(19_000);
    assertThat(view().canVote()).isFalse();
    runWithFirstPeer(2_000);
    assertThat(view().canVote()).isTrue();
  }

  @Test
  void skipsTheEpochsInWhichItMayHaveVoted() {
    start(0);
    runWithFirstPeer(21_000);
    long epoch = g.stored().currentEpoch();
    assertThat(epoch).isGreaterThan(1_000);
    assertThat(SettleEpochs.is(epoch)).isFalse();
    g.script.give(new CoreInput.PeerAsked(1, MASTER, 1, "candidate"));
    g.script.give(new CoreInput.PeerAsked(2, MASTER, epoch + 1, "candidate"));
    assertThat(g.script.all(CoreAction.AnswerPeer.class))
        .extracting(CoreAction.AnswerPeer::leader)
        .containsExactly("*", "candidate");
  }

  @Test
  void startsNoElectionAndNoBackoffUntilItCanVote() {
    start(0);
    runWithFirstPeer(16_000);
    g.loseMaster();
    g.stand();
    assertThat(g.script.events()).contains("+odown").doesNotContain("+try-failover");
    runWithFirstPeer(3_000);
    g.stand();
    g.run(1_500);
    g.receiveVote(view().currentEpoch());
    g.run(400);
    assertThat(g.promoted()).containsExactly(REPLICA_1);
  }

  @Test
  void neverVotesWithoutAMajority() {
    start(0);
    g.script.silent.add(PEER_1);
    g.run(60_000);
    assertThat(view().canVote()).isFalse();
  }

  @Test
  void keepsWaitingForAVoterThatAnswersPings() {
    start(0);
    g.script.silent.clear();
    g.script.give(new CoreInput.LinkUp(peer(PEER_2)));
    runWithFirstPeer(60_000);
    assertThat(view().canVote()).isFalse();
  }

  @Test
  void waitsForEveryVoterWithCopies() {
    start(1);
    runWithFirstPeer(60_000);
    assertThat(view().canVote()).isFalse();
  }
}
