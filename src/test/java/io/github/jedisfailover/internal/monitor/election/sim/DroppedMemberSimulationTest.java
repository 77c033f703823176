package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only a leader drops members, and a dropped member's register does not count in an election. */
@Tag("slow")
class DroppedMemberSimulationTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void twoNodesSurviveARestartAfterTheUnreachableThirdIsDropped(int restarted) {
    Scene.play(
        3,
        s -> {
          SimClient leader = dropUnreachableThird(s);
          long term = s.term();
          s.crash(s.node(restarted));
          s.node(restarted).start(0);
          s.await("the group has recovered", () -> s.term() > term && leader.hasWritableMaster());
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDroppedMemberThatReturnsWithItsRegisterCompletesNoMajority(boolean secondRestarts) {
    Scene.play(
        3,
        1,
        s -> {
          SimClient leader = dropUnreachableThird(s);
          long term = s.term();
          s.node(2).mend();
          s.cut(s.node(0), s.node(1), s.node(2));
          s.cut(leader, s.node(1), s.node(2));
          if (secondRestarts) {
            s.restart(s.node(1), s.node(2).setting);
          }
          s.cut(s.startClient(), s.node(0));
          s.clock.run(10_000);
          assertThat(s.node(2).hasValidRegister()).isTrue();
          assertThat(s.term()).isEqualTo(term);
          assertThat(s.world.nodes).filteredOn(SimNode::isMaster).containsExactly(s.node(0));
        });
  }

  private static SimClient dropUnreachableThird(Scene s) {
    SimClient leader = s.world.addClient(s.world.names(), true);
    s.clock.run(2_000);
    s.node(2).isolate(Long.MAX_VALUE);
    s.clock.run(58_000);
    assertThat(s.members()).hasSize(3);
    s.await("the silent member is dropped", () -> s.members().size() == 2);
    return leader;
  }

  @Test
  void theMasterMayRestartSecondsAfterAScaleDown() {
    Scene.play(
        5,
        s -> {
          SimClient leader = s.startLeader();
          s.crash(s.node(3), s.node(4));
          s.node(3).removed = true;
          s.node(4).removed = true;
          leader.configure(s.world.names());
          s.await("the removed members are dropped", () -> s.members().size() == 3);
          s.crash(s.node(0));
          s.node(0).start(0);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aClientThatStillListsTheDroppedMembersElectsNoSecondLeader(int copies) {
    Scene.play(
        5,
        copies,
        s -> {
          SimClient leader = s.startLeader();
          SimClient other = s.world.addClient(s.world.names(), true);
          s.clock.run(1_000);
          leader.configure(s.world.names().subList(0, 3));
          Host[] minority = {other, s.node(3), s.node(4)};
          Stream.of(leader, s.node(0), s.node(1), s.node(2)).forEach(host -> s.cut(host, minority));
          s.await("the unlisted members are dropped", () -> s.members().size() == 3);

          s.world.nodes.forEach(Host::mend);
          other.mend();
          Host[] formerMajority = {other, s.node(2), s.node(3), s.node(4)};
          Stream.of(leader, s.node(0), s.node(1)).forEach(host -> s.cut(host, formerMajority));
          s.clock.run(10_000);
          assertThat(s.world.leaders()).containsExactly(leader);
          assertThat(s.world.nodes).filteredOn(SimNode::isMaster).containsExactly(s.node(0));
        });
  }
}
