package io.github.jedisfailover.internal.client.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MasterLogRuleTest {
  private static final NodeAddress A = new NodeAddress("a", 1);
  private static final NodeAddress B = new NodeAddress("b", 1);

  private final List<String> logged = new ArrayList<>();
  private final List<NodeAddress> failed = new ArrayList<>();
  private String trouble = "";
  private long sinceAnswer = MasterLogRule.NONE;
  private final MasterLogRule rule =
      new MasterLogRule(master -> trouble, () -> sinceAnswer, new Recorder());

  private final class Recorder implements MasterLogRule.Output {
    @Override
    public void found(NodeAddress master) {
      logged.add("found " + master);
    }

    @Override
    public void lost(NodeAddress master, String why) {
      logged.add("lost " + master + ": " + why);
    }

    @Override
    public void servesUnmonitored(NodeAddress master) {
      logged.add("serves " + master);
    }

    @Override
    public void back(NodeAddress master, long waited) {
      logged.add("back " + master + " " + waited);
    }

    @Override
    public void replaced(NodeAddress old, NodeAddress master, long epoch, String why, long waited) {
      logged.add(old + " -> " + master + " epoch " + epoch + ": " + why + " " + waited);
    }

    @Override
    public void failed(NodeAddress old, long millis) {
      failed.add(old);
    }

    @Override
    public void writesResumed(NodeAddress master, long waited) {
      logged.add("on " + master + " " + waited);
    }
  }

  private static TopologySnapshot of(long epoch, NodeAddress master, boolean reachable) {
    return new TopologySnapshot(
        new TopologySnapshot.Version(epoch, 1),
        List.of(new NodeView(master, NodeRole.MASTER, reachable, true, false)));
  }

  private static TopologySnapshot replaced(boolean oldMasterReachable) {
    return new TopologySnapshot(
        new TopologySnapshot.Version(1, 1),
        List.of(
            new NodeView(B, NodeRole.MASTER, true, true, false),
            new NodeView(A, NodeRole.REPLICA, oldMasterReachable, false, false)));
  }

  @BeforeEach
  void startWithAHealthyMaster() {
    rule.changed(of(0, A, true), 0);
    rule.begin();
    assertThat(logged).isEmpty();
  }

  @Test
  void aFailoverLogsTheLossAndTheReplacement() {
    trouble = "does not answer";
    rule.changed(of(0, A, false), 1_000);
    rule.reportDue(1_400);
    assertThat(logged).isEmpty();
    rule.reportDue(1_500);
    assertThat(rule.hasPendingReport()).isFalse();
    rule.changed(of(1, B, true), 3_000);
    assertThat(failed).contains(A);
    rule.reportDue(3_500);
    assertThat(logged).as("the first write is awaited").hasSize(1);
    rule.resumed(B, 2_600);
    rule.reportDue(9_000);
    assertThat(logged)
        .containsExactly("lost a:1: does not answer", "a:1 -> b:1 epoch 1: does not answer 2600");
    assertThat(rule.hasPendingReport()).isFalse();
  }

  @Test
  void aReplacementIsLoggedWithoutAWaitTimeIfNoWriteWasBlocked() {
    rule.changed(of(1, B, true), 1_000);
    assertThat(rule.hasPendingReport()).isTrue();
    rule.reportDue(2_000);
    rule.resumed(B, 3);
    assertThat(logged).containsExactly("a:1 -> b:1 epoch 1:  -1");
    assertThat(failed).isEmpty();
  }

  @Test
  void aFailoverWhoseReasonArrivesAfterTheFirstWriteIsNoSwitchover() {
    rule.changed(replaced(false), 1_000);
    rule.resumed(B, 180);
    trouble = "does not answer";
    rule.reportDue(1_250);
    assertThat(logged).containsExactly("a:1 -> b:1 epoch 1: does not answer 180");
    assertThat(failed).as("its return will be logged").containsExactly(A);
    assertThat(rule.hasPendingReport()).isFalse();
  }

  @Test
  void aFailoverWithoutAReasonKeepsThatOfTheOutage() {
    trouble = "does not answer";
    rule.changed(of(0, A, false), 1_000);
    rule.reportDue(1_500);
    trouble = "";
    rule.changed(replaced(false), 3_000);
    rule.resumed(B, 2_100);
    rule.reportDue(4_000);
    assertThat(logged)
        .containsExactly("lost a:1: does not answer", "a:1 -> b:1 epoch 1: does not answer 2100");
  }

  @Test
  void aSwitchoverIsLoggedOnceTheOldMasterIsReachableAgain() {
    rule.changed(replaced(false), 1_000);
    rule.resumed(B, 20);
    rule.changed(replaced(true), 1_100);
    assertThat(logged).containsExactly("a:1 -> b:1 epoch 1:  20");
  }

  @Test
  void aSwitchWithoutAnyReasonIsLoggedOnceAfterASecond() {
    rule.changed(replaced(false), 1_000);
    rule.resumed(B, 20);
    rule.reportDue(2_000);
    rule.reportDue(3_000);
    assertThat(logged).containsExactly("a:1 -> b:1 epoch 1:  20");
  }

  @Test
  void aMasterThatAnswersCallsIsNotLoggedAsBlockingWrites() {
    trouble = "does not answer";
    sinceAnswer = 10;
    rule.changed(of(0, A, false), 1_000);
    rule.reportDue(1_500);
    rule.reportDue(1_750);
    rule.changed(of(0, A, true), 2_000);
    rule.reportDue(3_000);
    assertThat(logged).containsExactly("serves a:1", "back a:1 -1");
  }

  @Test
  void aMasterThatThenStopsAnsweringCallsIsLoggedAsLost() {
    trouble = "does not answer";
    sinceAnswer = 10;
    rule.changed(of(0, A, false), 1_000);
    rule.reportDue(1_500);
    sinceAnswer = 3_010;
    rule.reportDue(4_500);
    assertThat(logged).containsExactly("serves a:1", "lost a:1: does not answer");
  }

  @Test
  void aReplyThatWasInFlightDoesNotHideACrash() {
    trouble = "does not answer";
    sinceAnswer = 490;
    rule.changed(of(0, A, false), 1_000);
    rule.reportDue(1_500);
    assertThat(logged).containsExactly("lost a:1: does not answer");
  }

  @Test
  void answeredCallsDoNotHideAnotherReason() {
    trouble = "cannot save its data and rejects writes";
    sinceAnswer = 10;
    rule.changed(of(0, A, false), 1_000);
    rule.reportDue(1_500);
    assertThat(logged).containsExactly("lost a:1: " + trouble);
  }

  @Test
  void writesThatResumeLateAreLoggedSeparately() {
    rule.changed(of(1, B, true), 1_000);
    rule.reportDue(2_000);
    rule.resumed(B, 4_000);
    assertThat(logged).containsExactly("a:1 -> b:1 epoch 1:  -1", "on b:1 4000");
  }

  @Test
  void aBriefMasterOutageIsNotLogged() {
    rule.changed(of(0, A, false), 1_000);
    rule.changed(of(0, A, true), 1_100);
    rule.reportDue(5_000);
    assertThat(logged).isEmpty();
  }

  @Test
  void aRecoveryIsLoggedOnceIfWritesResumeBeforeTheTopologyChanges() {
    rule.changed(of(0, A, false), 1_000);
    rule.reportDue(1_600);
    rule.resumed(A, 2_900);
    rule.changed(of(0, A, true), 4_000);
    rule.reportDue(9_000);
    assertThat(logged).containsExactly("lost a:1: ", "back a:1 2900");
  }

  /** The master responds again, but the monitors then find that it has lost data. */
  @Test
  void aBriefRecoveryIsNotLogged() {
    rule.changed(of(0, A, false), 1_000);
    rule.reportDue(1_600);
    rule.changed(of(0, A, true), 4_000);
    rule.changed(of(0, A, false), 4_010);
    rule.reportDue(5_500);
    rule.changed(of(0, A, true), 6_000);
    rule.changed(of(1, B, true), 6_010);
    rule.resumed(B, 5_200);
    assertThat(logged).containsExactly("lost a:1: ", "a:1 -> b:1 epoch 1:  5200");
  }

  @Test
  void aRecoveryIsLoggedEvenWithoutWrites() {
    rule.changed(of(0, A, false), 1_000);
    rule.reportDue(1_600);
    rule.changed(of(0, A, true), 4_000);
    rule.reportDue(5_000);
    assertThat(logged).containsExactly("lost a:1: ", "back a:1 -1");
  }

  @Test
  void twoMasterChangesInQuickSuccessionAreBothLogged() {
    rule.changed(of(1, B, true), 1_000);
    rule.changed(of(2, A, true), 1_200);
    rule.resumed(A, 1_300);
    assertThat(logged).containsExactly("a:1 -> b:1 epoch 1:  -1", "b:1 -> a:1 epoch 2:  1300");
  }

  /** The monitors compare a master with its replicas before clients may use it. */
  @Test
  void aMasterThatIsUnavailableAtStartupIsLoggedAsLostOnlyAfterThreeSeconds() {
    MasterLogRule early =
        new MasterLogRule(master -> "is compared", () -> sinceAnswer, new Recorder());
    early.begin();
    early.changed(of(0, A, false), 0);
    early.reportDue(2_900);
    early.changed(of(0, A, true), 2_950);
    early.reportDue(9_000);
    assertThat(logged).containsExactly("found a:1");
    early.changed(of(0, A, false), 10_000);
    early.reportDue(10_500);
    assertThat(logged).containsExactly("found a:1", "lost a:1: is compared");

    logged.clear();
    MasterLogRule dead =
        new MasterLogRule(master -> "does not answer", () -> sinceAnswer, new Recorder());
    dead.changed(of(0, A, false), 0);
    dead.begin();
    dead.reportDue(3_000);
    assertThat(logged).containsExactly("lost a:1: does not answer");
  }

  @Test
  void logsTheFirstMasterOfAClientThatStartedWithoutOne() {
    MasterLogRule late = new MasterLogRule(master -> "", () -> sinceAnswer, new Recorder());
    late.begin();
    late.changed(TopologySnapshot.UNKNOWN, 10);
    late.reportDue(60_000);
    late.changed(of(0, A, true), 61_000);
    late.reportDue(70_000);
    assertThat(logged).containsExactly("found a:1");
  }

  /** A non-voting client's view between the demotion and the announcement of the successor. */
  private void stepDown(long millis) {
    rule.changed(of(0, A, true), 0);
    rule.begin();
    rule.changed(
        new TopologySnapshot(
            new TopologySnapshot.Version(0, 2),
            List.of(new NodeView(A, NodeRole.REPLICA, true, false, false))),
        millis);
  }

  @Test
  void aMasterThatStepsDownInASlowSwitchoverIsNotReportedAsLost() {
    stepDown(1_000);
    rule.reportDue(2_500);
    rule.changed(replaced(true), 2_600);
    rule.resumed(B, 1_700);
    assertThat(logged).containsExactly(A + " -> " + B + " epoch 1:  1700");
  }

  @Test
  void aMasterThatStepsDownWithoutASuccessorIsReported() {
    stepDown(1_000);
    rule.reportDue(1_000 + MasterLogRule.STEPPED_DOWN);
    assertThat(logged).containsExactly("lost " + A + ": has been made a replica");
  }
}
