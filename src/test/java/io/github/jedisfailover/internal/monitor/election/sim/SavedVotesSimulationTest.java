package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each scene fails without one of the conditions under which a restarted node may vote. */
@Tag("slow")
class SavedVotesSimulationTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aRestartDoesNotUndoACommittedPromotion(int copies) {
    RestartScene.play(
        copies,
        s -> {
          s.separate(s.first);
          s.awaitFailover();
          s.restart(s.third);
          s.replaceClient(s.second);
          s.assertNoElection();
        });
  }

  @Test
  void aDroppedMemberDoesNotVote() {
    RestartScene.play(
        0,
        s -> {
          s.second.crash(true);
          s.clock.run(55_000);
          s.scene.await("the member is dropped", () -> !s.scene.members().contains(s.second));
          assertThat(Register.parse(s.third.file.setting).record().members().all())
              .doesNotContain(s.second.address);

          s.world.promotesUncertain = true;
          s.restart(s.third);
          s.second.start(0);
          s.replaceClient(s.first);
          s.assertNoElection();
        });
  }

  @Test
  void filesDoNotVoteDuringAChangeOfMembers() {
    RestartScene.play(
        0,
        s -> {
          s.second.crash(true);
          s.clock.run(55_000);
          s.scene.await(
              "the change begins", () -> s.world.records.committed.members().isChanging());
          s.replaceClient();
          s.restart(s.third);
          s.assertNoElection();
        });
  }

  @Test
  void anAbandonedPromotionDoesNotWin() {
    RestartScene.play(
        0,
        s -> {
          s.separate(s.first);
          s.awaitPromotion();
          s.scene.cut(s.client, s.third);
          s.clock.run(30);
          assertThat(Register.parse(s.second.setting).record().master())
              .isEqualTo(s.second.address);
          List.copyOf(s.third.connections).forEach(connection -> connection.closeAtNode(true));
          s.replaceClient(s.second);
          s.awaitWrites(s.first, s.third);

          s.restart(s.third);
          s.replaceClient(s.first);
          s.assertNoElection();
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aRestoredDiskCanHideAFailoverButLeasesDoNotOverlap(int copies) {
    RestartScene.play(
        copies,
        s -> {
          Map<SimNode, Runnable> backups =
              Map.of(s.second, s.second.backUp(), s.third, s.third.backUp());
          s.separate(s.first);
          s.awaitFailover();
          s.awaitWrites(s.second, s.third);
          s.third.crash(true);
          backups.get(s.third).run();
          s.third.start(0);
          assertElectsFormerMaster(s);
        });
  }

  @Test
  void aFailedRewriteCanHideAFailoverButLeasesDoNotOverlap() {
    RestartScene.play(
        0,
        s -> {
          s.world.nodes.forEach(node -> node.file.failsUntil = Long.MAX_VALUE);
          s.separate(s.first);
          s.awaitFailover();
          s.awaitWrites(s.second, s.third);
          s.restart(s.third);
          assertElectsFormerMaster(s);
        });
  }

  @Test
  void aRecoveryOutranksTheTermsThatTheVotersHaveForgotten() {
    RestartScene.play(
        0,
        s -> {
          for (int i = 0; i < 4; i++) {
            s.replaceClient(s.second);
            s.awaitWrites(s.first, s.third);
          }
          long forgotten = s.scene.term();
          s.restart(s.third);
          s.replaceClient(s.first);
          s.awaitWrites(s.second, s.third);
          assertThat(s.scene.term()).isGreaterThan(forgotten);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aCloneDoesNotVoteWhileItsOriginalMayRun(int copies) {
    RestartScene.play(
        copies,
        s -> {
          SimClient leader = s.client;
          SimNode clone = new Moves(s.world).abandon(s.third);
          s.addClient();
          s.clock.run(500);
          s.separate(s.second, s.third, leader);
          clone.start(0);
          s.assertNoElection();
          s.separate();
          s.clock.run(3_000);
          s.third.crash(true);
        });
  }

  @Test
  void twoCopiesOfOneFileHaveOneVote() {
    RestartScene.play(
        5,
        0,
        world -> {},
        s -> {
          s.takeDown(s.second);
          s.takeDown(s.third);
          List<SimNode> copies = List.of(s.scene.node(3), s.scene.node(4));
          copies.forEach(node -> s.scene.restart(node, s.third.file.setting));
          s.assertNoElection();
          copies.forEach(s::restart);
        });
  }

  /** A leader of 0.10.0 does not save the commit that attaches a replica. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRecoveryCountsEveryReplicaOnlyIfAnEarlierReleaseSavedTheFiles(boolean earlier) {
    RestartScene.play(
        1,
        s -> {
          s.first.crash(true);
          s.awaitFailover();
          s.awaitWrites(s.second, s.third);
          assertThat(s.world.records.committed.group().attached()).doesNotContain(s.first.address);
          s.client.crash(true);
          s.clock.run(100);
          if (earlier) {
            s.second.setting = withoutMark(s.second.setting);
            s.third.file.setting = withoutMark(s.third.file.setting);
          }

          s.restart(s.third);
          s.addClient();
          s.scene.await("the files elect", () -> s.world.count(Tally.SAVED_ELECTIONS) > 0);

          assertThat(s.world.records.committed.group().attached().contains(s.first.address))
              .isEqualTo(earlier);
        });
  }

  private static String withoutMark(String setting) {
    Register old = Register.parse(setting);
    ElectionRecord r = old.record();
    ElectionRecord record =
        new ElectionRecord(
            r.groupId(),
            r.term(),
            r.sequence(),
            r.members(),
            r.copies(),
            r.downAfterMillis(),
            r.suspect(),
            r.confirmed(),
            r.currentEpoch(),
            r.group(),
            r.promotions(),
            r.labels(),
            r.paused(),
            false);
    return new Register(
            old.kind(), old.operatorWords(), old.runId(), old.clientId(), old.promised(), record)
        .text();
  }

  @Test
  void anErasedFileDoesNotVote() {
    RestartScene.play(
        0,
        s -> {
          s.takeDown(s.second);
          s.scene.restart(s.third, "");
          s.assertNoElection();
        });
  }

  @Test
  void aNodeThatMayNotBeRewrittenNeitherSavesNorVotes() {
    RestartScene.play(
        3,
        0,
        world -> world.nodes.get(2).declare(SimConfigFile.FORBIDS),
        s -> {
          s.replaceClient();
          s.awaitWrites(s.first, s.second, s.third);
          assertThat(s.third.file.setting).isEqualTo(SimConfigFile.FORBIDS);

          s.third.rewrite(); // An operator's rewrite does not keep the file up to date.
          s.takeDown(s.second);
          s.restart(s.third);
          s.assertNoElection();
        });
  }

  /** The client that has a lease for the new master stays with it, and another one starts. */
  private static void assertElectsFormerMaster(RestartScene s) {
    SimClient holder = s.client;
    s.addClient();
    s.separate(s.second, holder);
    s.scene.await(
        "the former master is elected",
        () -> {
          s.scene.reportNoRoute(s.client, s.second);
          return s.world.master() == s.first;
        });
    assertThat(s.world.count(Tally.OUTDATED_FILES)).isOne();
    s.second.crash(true);
  }
}
