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

  private final List<String> told = new ArrayList<>();
  private String trouble = "";
  private final MasterLogRule story = new MasterLogRule(master -> trouble, new Recorder());

  private final class Recorder implements MasterLogRule.Output {
    @Override
    public void found(NodeAddress master) {
      told.add("found " + master);
    }

    @Override
    public void lost(NodeAddress master, String why) {
      told.add("lost " + master + ": " + why);
    }

    @Override
    public void back(NodeAddress master, long waited) {
      told.add("back " + master + " " + waited);
    }

    @Override
    public void replaced(NodeAddress old, NodeAddress master, long epoch, String why, long waited) {
      told.add(old + " -> " + master + " epoch " + epoch + ": " + why + " " + waited);
    }

    @Override
    public void writesResumed(NodeAddress master, long waited) {
      told.add("on " + master + " " + waited);
    }
  }

  private static TopologySnapshot of(long epoch, NodeAddress master, boolean reachable) {
    return new TopologySnapshot(
        new TopologySnapshot.Version(epoch, 1),
        List.of(new NodeView(master, NodeRole.MASTER, reachable, true, false)));
  }

  @BeforeEach
  void aClientHasStarted() {
    story.changed(of(0, A, true), 0);
    story.begin();
    assertThat(told).isEmpty();
  }

  @Test
  void aFailoverIsTwoLines() {
    trouble = "does not answer";
    story.changed(of(0, A, false), 1_000);
    story.reportDue(1_400);
    assertThat(told).isEmpty();
    story.reportDue(1_500);
    assertThat(story.hasPendingReport()).isFalse();
    assertThat(story.changed(of(1, B, true), 3_000)).contains(A);
    story.reportDue(3_500);
    assertThat(told).as("the first write is awaited").hasSize(1);
    story.resumed(B, 2_600);
    story.reportDue(9_000);
    assertThat(told)
        .containsExactly("lost a:1: does not answer", "a:1 -> b:1 epoch 1: does not answer 2600");
    assertThat(story.hasPendingReport()).isFalse();
  }

  @Test
  void nobodyWrites() {
    story.changed(of(1, B, true), 1_000);
    assertThat(story.hasPendingReport()).isTrue();
    story.reportDue(2_000);
    story.resumed(B, 3);
    assertThat(told).containsExactly("a:1 -> b:1 epoch 1:  -1");
  }

  @Test
  void theNewMasterIsSlow() {
    story.changed(of(1, B, true), 1_000);
    story.reportDue(2_000);
    story.resumed(B, 4_000);
    assertThat(told).containsExactly("a:1 -> b:1 epoch 1:  -1", "on b:1 4000");
  }

  @Test
  void aMasterThatWasAwayForAMomentIsNoNews() {
    story.changed(of(0, A, false), 1_000);
    story.changed(of(0, A, true), 1_100);
    story.reportDue(5_000);
    assertThat(told).isEmpty();
  }

  @Test
  void aMasterComesBackAndCallsNoticeItFirst() {
    story.changed(of(0, A, false), 1_000);
    story.reportDue(1_600);
    story.resumed(A, 2_900);
    story.changed(of(0, A, true), 4_000);
    story.reportDue(9_000);
    assertThat(told).containsExactly("lost a:1: ", "back a:1 2900");
  }

  /** It answers, and is found to lack data. */
  @Test
  void aReturnThatDoesNotLastIsNone() {
    story.changed(of(0, A, false), 1_000);
    story.reportDue(1_600);
    story.changed(of(0, A, true), 4_000);
    story.changed(of(0, A, false), 4_010);
    story.reportDue(5_500);
    story.changed(of(0, A, true), 6_000);
    story.changed(of(1, B, true), 6_010);
    story.resumed(B, 5_200);
    assertThat(told).containsExactly("lost a:1: ", "a:1 -> b:1 epoch 1:  5200");
  }

  @Test
  void aMasterComesBackAndNobodyWrites() {
    story.changed(of(0, A, false), 1_000);
    story.reportDue(1_600);
    story.changed(of(0, A, true), 4_000);
    story.reportDue(5_000);
    assertThat(told).containsExactly("lost a:1: ", "back a:1 -1");
  }

  @Test
  void theSecondChangeDoesNotHideTheFirst() {
    story.changed(of(1, B, true), 1_000);
    story.changed(of(2, A, true), 1_200);
    story.resumed(A, 1_300);
    assertThat(told).containsExactly("a:1 -> b:1 epoch 1:  -1", "b:1 -> a:1 epoch 2:  1300");
  }

  /** The monitors compare it with its replicas before they let it be used. */
  @Test
  void oneThatIsLookedAtFirstIsNoNewsUnlessThatLasts() {
    MasterLogRule early = new MasterLogRule(master -> "is compared", new Recorder());
    early.begin();
    early.changed(of(0, A, false), 0);
    early.reportDue(2_900);
    early.changed(of(0, A, true), 2_950);
    early.reportDue(9_000);
    assertThat(told).containsExactly("found a:1");
    early.changed(of(0, A, false), 10_000);
    early.reportDue(10_500);
    assertThat(told).containsExactly("found a:1", "lost a:1: is compared");

    told.clear();
    MasterLogRule dead = new MasterLogRule(master -> "does not answer", new Recorder());
    dead.changed(of(0, A, false), 0);
    dead.begin();
    dead.reportDue(3_000);
    assertThat(told).containsExactly("lost a:1: does not answer");
  }

  @Test
  void aClientThatStartedWithoutAMasterFindsOne() {
    MasterLogRule late = new MasterLogRule(master -> "", new Recorder());
    late.begin();
    late.changed(TopologySnapshot.UNKNOWN, 10);
    late.reportDue(60_000);
    late.changed(of(0, A, true), 61_000);
    late.reportDue(70_000);
    assertThat(told).containsExactly("found a:1");
  }
}
