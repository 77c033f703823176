package io.github.jedisfailover.internal.discovery.observer;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.discovery.Opinions.Outlook;
import io.github.jedisfailover.internal.discovery.observer.ObserverRule.Held;
import io.github.jedisfailover.internal.discovery.observer.voter.VoterAnswer;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ObserverRuleTest {
  private static final NodeAddress OLD = new NodeAddress("h", 1);
  private static final NodeAddress NEW = new NodeAddress("h", 2);
  private static final NodeAddress THIRD = new NodeAddress("h", 3);

  private static VoterAnswer says(long epoch, NodeAddress master) {
    return new VoterAnswer(
        epoch, master, false, MasterProcess.ANY, List.of(), Outlook.GOOD, "", false);
  }

  private static VoterAnswer sees(VoterAnswer.Replica... replicas) {
    return new VoterAnswer(
        1, NEW, false, MasterProcess.ANY, List.of(replicas), Outlook.GOOD, "", false);
  }

  private static NodeAddress believed(List<VoterAnswer> answers, long epoch) {
    return believed(answers, held(epoch, null));
  }

  private static NodeAddress believed(List<VoterAnswer> answers, Held held) {
    return ObserverRule.believe(answers, held, 3).map(ObserverRule.Belief::master).orElse(null);
  }

  private static Held held(long epoch, NodeAddress verified) {
    return new Held(epoch, Optional.ofNullable(verified));
  }

  private static AvoidReason verdict(String... words) {
    List<VoterAnswer> answers =
        Stream.of(words)
            .map(word -> sees(new VoterAnswer.Replica(THIRD, true, true, NEW, word)))
            .toList();
    return ObserverRule.believe(answers, held(1, NEW), 3).orElseThrow().avoided().get(THIRD);
  }

  @Test
  void aReplicaIsAvoidedIfMostVotersWithAVerdictAgreeOrOneHasSeenItDiverge() {
    assertThat(verdict("stalled", "no", "no")).isNull();
    assertThat(verdict("stalled", "wrong-clock", "no")).isEqualTo(AvoidReason.STALLED);
    assertThat(verdict("wrong-clock", "", "")).isEqualTo(AvoidReason.WRONG_CLOCK);
    assertThat(verdict("no", "diverged", "no")).isEqualTo(AvoidReason.DIVERGED);
    assertThat(verdict("", "", "")).isNull();
  }

  @Test
  void theLatestFailoverWinsAgainstTheMajority() {
    assertThat(believed(List.of(says(1, OLD), says(2, NEW), says(1, OLD)), 1)).isEqualTo(NEW);
  }

  @Test
  void aStaleVoterNeverMovesItBack() {
    assertThat(believed(List.of(says(1, OLD)), 2)).isNull();
    assertThat(believed(List.of(says(1, OLD), says(2, NEW)), 2)).isEqualTo(NEW);
  }

  @Test
  void oneVoterAloneMayTellALaterFailoverAndNothingElse() {
    assertThat(ObserverRule.news(says(3, NEW), held(2, OLD))).isPresent();
    assertThat(ObserverRule.news(says(2, OLD), held(2, NEW))).isEmpty();
    assertThat(ObserverRule.news(says(1, OLD), held(2, NEW))).isEmpty();
    assertThat(ObserverRule.news(says(3, NEW), Held.NOTHING))
        .as("at first it may be the one that lags behind")
        .isEmpty();
  }

  /** It may name it while the node itself still says that it is a master. */
  @Test
  void aClaimOfAHighEpochForTheOldMasterHoldsNobodyBack() {
    VoterAnswer liar = says(1_000, OLD);
    assertThat(believed(List.of(says(1, NEW), says(1, NEW), liar), held(0, OLD))).isEqualTo(NEW);
    assertThat(ObserverRule.believe(List.of(liar), held(0, OLD), 3))
        .as("nothing new of the master that is known")
        .hasValueSatisfying(b -> assertThat(b.configEpoch()).isZero());
    assertThat(believed(List.of(says(1, NEW), says(0, OLD), liar), held(0, OLD)))
        .as("most still see it well")
        .isEqualTo(OLD);
  }

  private static boolean isBacked(List<VoterAnswer> answers, Held held) {
    return ObserverRule.isBacked(
        ObserverRule.believe(answers, held, 3).orElseThrow(), answers, held, 3);
  }

  /** The liar of a high epoch, and one that has not heard of the failover yet. */
  @Test
  void mostVotersMustNameAnotherMasterAndNotFromBeforeTheFailover() {
    List<VoterAnswer> answers = List.of(says(1, NEW), says(0, OLD), says(1_000, OLD));
    assertThat(believed(answers, held(1, NEW))).isEqualTo(OLD);
    assertThat(isBacked(answers, held(1, NEW))).isFalse();
    assertThat(isBacked(answers, held(1, null))).isTrue();
    assertThat(isBacked(answers, held(0, NEW))).isTrue();
    assertThat(isBacked(List.of(says(0, OLD), says(0, OLD)), held(5, NEW)))
        .as("they forgot everything")
        .isTrue();
  }

  @Test
  void whoWasMovedBackFollowsWhenTheOthersAgree() {
    List<VoterAnswer> answers = List.of(says(1, NEW), says(1, NEW), says(1_000, OLD));
    assertThat(believed(answers, held(1, OLD))).isEqualTo(NEW);
  }

  @Test
  void atTheEpochBelievedOnlyAMajorityMovesItFromAVerifiedMaster() {
    assertThat(believed(List.of(says(0, OLD)), held(0, NEW))).isNull();
    assertThat(believed(List.of(says(0, OLD), says(0, OLD)), held(0, NEW))).isEqualTo(OLD);
    assertThat(believed(List.of(says(0, NEW)), held(0, NEW))).isEqualTo(NEW);
    assertThat(believed(List.of(says(0, OLD)), held(0, null))).isEqualTo(OLD);
    assertThat(believed(List.of(says(1, OLD)), held(0, NEW))).isEqualTo(OLD);
  }

  @Test
  void aLoneVoterIsNotBelievedWhileMostSeeTheVerifiedMasterWell() {
    assertThat(believed(List.of(says(1, NEW), says(99, OLD), says(1, NEW)), held(1, NEW)))
        .isEqualTo(NEW);
    VoterAnswer down =
        new VoterAnswer(1, NEW, true, MasterProcess.ANY, List.of(), Outlook.GOOD, "", false);
    assertThat(believed(List.of(says(1, NEW), says(99, OLD), down), held(1, NEW)))
        .as("the others see it down")
        .isEqualTo(OLD);
  }

  @Test
  void anEpochThatOnlyOneClaimsForTheSameMasterIsNotTakenOver() {
    List<VoterAnswer> answers = List.of(says(1, OLD), says(99, OLD), says(1, OLD));
    assertThat(ObserverRule.believe(answers, Held.NOTHING, 3).orElseThrow().configEpoch())
        .isEqualTo(1);
    assertThat(ObserverRule.believe(answers, held(1, OLD), 3).orElseThrow().configEpoch())
        .isEqualTo(1);
  }

  @Test
  void mostVotersAreAskedForWhenTheLatestCannotBeTrue() {
    List<VoterAnswer> answers = List.of(says(1, NEW), says(99, OLD), says(1, NEW));
    assertThat(ObserverRule.most(answers, 3).orElseThrow().master()).isEqualTo(NEW);
    assertThat(ObserverRule.most(answers.subList(0, 2), 3)).isEmpty();
  }

  @Test
  void aMajorityThatForgotEverythingIsFollowedIfItAgrees() {
    assertThat(believed(List.of(says(0, NEW), says(0, NEW)), 5)).isEqualTo(NEW);
    assertThat(believed(List.of(says(0, NEW), says(1, OLD)), 5)).isNull();
  }

  @Test
  void atOneEpochMostVotersDecideAndATieIsNotGuessed() {
    assertThat(believed(List.of(says(0, OLD), says(0, NEW), says(0, NEW)), -1)).isEqualTo(NEW);
    assertThat(believed(List.of(says(0, OLD), says(0, NEW)), -1)).isNull();
    assertThat(believed(List.of(), -1)).isNull();
  }

  @Test
  void aReplicaIsFitIfMostVotersSeeItFollowThisMaster() {
    VoterAnswer.Replica good = new VoterAnswer.Replica(THIRD, true, true, NEW);
    VoterAnswer.Replica unreachable = new VoterAnswer.Replica(THIRD, false, true, NEW);
    VoterAnswer.Replica astray = new VoterAnswer.Replica(THIRD, true, true, OLD);
    assertThat(replica(sees(good), sees(good), sees(unreachable)).fitForReads()).isTrue();
    assertThat(replica(sees(good), sees(unreachable)).reachable()).isFalse();
    assertThat(replica(sees(astray), sees(astray)).linkUp()).isFalse();
  }

  private static NodeView replica(VoterAnswer... answers) {
    return ObserverRule.believe(List.of(answers), held(1, null), 3).orElseThrow().replicas().get(0);
  }

  @Test
  void anUnverifiedMasterIsLeftOut() {
    ObserverRule.Belief belief = ObserverRule.of(says(1, NEW));
    assertThat(belief.nodes(false)).isEmpty();
    assertThat(belief.nodes(true)).extracting(NodeView::role).containsExactly(NodeRole.MASTER);
  }
}
