package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One node is down while others restart. The limits are in simulated time. */
@Tag("slow")
class NodeDownRestartSimulationTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void resumesWritesAfterEachRestartOfTheReplica(int copies) {
    RestartScene.play(
        copies,
        s -> {
          s.takeDown(s.second);
          for (int i = 1; i <= 2; i++) {
            s.restart(s.third);
            assertThat(s.awaitWrites(s.first, s.third)).isLessThan(5_000);
            assertThat(s.world.count(Tally.SAVED_ELECTIONS)).isEqualTo(i);
          }
          assertThat(s.world.master()).isSameAs(s.first);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void resumesWritesWithThreeOfFiveNodes(int copies) {
    RestartScene.play(
        5,
        copies,
        world -> {},
        s -> {
          s.takeDown(s.scene.node(3));
          s.takeDown(s.scene.node(4));
          s.restart(s.third);
          assertThat(s.awaitWrites(s.first, s.second, s.third)).isLessThan(5_000);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void survivesARestartOfTheMaster(int copies) {
    RestartScene.play(
        copies,
        s -> {
          s.takeDown(s.second);
          s.clock.run(1_000);
          s.restart(s.first);
          assertResumes(s, s.first, s.third);
        });
  }

  /** The absent replica may alone have acknowledged writes. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void survivesARestartOfAllWithoutAReplicaOnlyWithoutCopies(int copies) {
    RestartScene.play(
        copies,
        s -> {
          s.second.crash(true);
          s.restart(s.first, s.third);
          if (copies == 0) {
            assertResumes(s, s.first, s.third);
          } else {
            s.clock.run(20_000);
            assertThat(s.client.hasWritableMaster()).isFalse();
          }
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void awaitsTheMasterAfterARestartOfAll(int copies) {
    RestartScene.play(
        copies,
        s -> {
          s.first.crash(true);
          s.restart(s.second, s.third);
          s.assertNoElection();
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void replacesThatMasterWithPromote(int copies) {
    RestartScene.play(
        3,
        copies,
        world -> world.promotesUncertain = true,
        s -> {
          s.first.crash(true);
          s.restart(s.second, s.third);
          assertResumes(s, s.second, s.third);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void countsAMasterThatReturnsAsItsSuccessorCrashes(int copies) {
    RestartScene.play(
        copies,
        s -> {
          s.first.crash(true);
          s.awaitFailover();
          s.awaitWrites(s.second, s.third);
          s.second.crash(true);
          s.first.start(0);
          assertResumes(s, s.first, s.third);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void survivesARolloutWithSwitchoversAndNewAddresses(int copies) {
    RestartScene.play(
        copies,
        s -> {
          s.takeDown(s.second);
          s.scene.switchOver(s.client, s.third);
          s.clock.run(1_000);
          SimNode moved = s.move(s.first);
          assertThat(s.awaitWrites(moved, s.third)).isLessThan(10_000);
          s.scene.switchOver(s.client, moved);
          s.clock.run(1_000);
          assertThat(s.awaitWrites(moved, s.move(s.third))).isLessThan(10_000);
          assertThat(s.world.master()).isSameAs(moved);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void waitsIfANodeHasMovedBeforeTheClientStarted(int copies) {
    RestartScene.play(
        copies,
        s -> {
          s.takeDown(s.second);
          s.move(s.third);
          s.replaceClient();
          s.assertNoElection();
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void demotesAFormerMasterThatReturnsAfterTheRecovery(int copies) {
    RestartScene.play(
        copies,
        s -> {
          s.separate(s.first);
          s.awaitFailover();
          s.awaitWrites(s.second, s.third);
          s.restart(s.third);
          s.awaitWrites(s.second, s.third);
          s.separate();
          s.scene.awaitHealth();
          assertThat(s.world.master()).isSameAs(s.second);
        });
  }

  private static void assertResumes(RestartScene s, SimNode... present) {
    assertThat(s.awaitWrites(present)).isLessThan(RestartScene.DOWN_AFTER + 5_000);
  }
}
