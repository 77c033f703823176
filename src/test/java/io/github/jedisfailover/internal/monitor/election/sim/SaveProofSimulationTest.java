package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new leader rewrites exactly those files that are not proven to be current. */
@Tag("slow")
class SaveProofSimulationTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void deploymentsRewriteNoFile(int copies) {
    play(
        copies,
        s -> {
          assertThat(rewritesOfDeployment(s)).isZero();
          assertThat(rewritesOfDeployment(s)).isZero();

          s.scene.switchOver(s.client, s.second);
          s.clock.run(5_000);
          assertThat(s.world.master()).isSameAs(s.second);
          assertThat(rewritesOfDeployment(s)).as("after a switchover").isZero();

          s.takeDown(s.second);
          s.awaitWrites(s.first, s.third);
          s.second.start(0);
          s.clock.run(10_000);
          assertThat(rewritesOfDeployment(s)).as("after a failover").isZero();
        });
  }

  @Test
  void aDeploymentRewritesNoFileAfterAFormerMasterWasDemoted() {
    play(
        0,
        s -> {
          s.separate(s.first);
          s.clock.run(15_000);
          assertThat(s.world.master()).isNotSameAs(s.first);
          s.separate();
          s.clock.run(15_000);
          assertThat(s.first.isMaster()).isFalse();

          assertThat(rewritesOfDeployment(s)).isZero();
        });
  }

  /** A leader of a1b9c219 keeps the mark, drops unknown lines, and does not save every commit. */
  @Test
  void aCommitThatAnEarlierReleaseHasNotSavedIsSaved() {
    play(
        0,
        s -> {
          pause(s, true);
          String outdated = s.third.file.setting;
          pause(s, false);
          s.client.crash(true);
          s.third.file.setting = outdated;
          Register r = Register.parse(s.third.setting);
          s.third.setting =
              new Register(
                      r.kind(),
                      r.operatorWords(),
                      r.runId(),
                      r.clientId(),
                      r.promised(),
                      r.record())
                  .text();
          assertThat(Register.parse(s.third.setting).isMarkedSaved()).isTrue();

          assertThat(rewritesOfDeployment(s)).isOne();
          assertThat(Register.parse(s.third.file.setting).record().paused()).isFalse();
        });
  }

  @Test
  void aFailedRewriteWhoseLeaderCrashesIsRepeated() {
    play(
        0,
        s -> {
          s.third.file.failsUntil = Long.MAX_VALUE;
          s.client.feed(new ElectionInput.Operator(s.clock.now, new Order.Pause(true)));
          s.scene.await("the rewrite fails", () -> s.world.count(Tally.FAILED_REWRITES) > 0);
          s.client.crash(true);
          s.clock.run(100);
          s.third.file.failsUntil = 0;
          assertThat(Register.parse(s.third.setting).isMarkedSaved()).isTrue();
          assertThat(Register.parse(s.third.file.setting).record().paused()).isFalse();

          rewritesOfDeployment(s);
          assertThat(Register.parse(s.third.file.setting).record().paused()).isTrue();
          pause(s, false);
        });
  }

  /** The returning leader has saved the same content once, before two changes by other clients. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aReturningLeaderRepeatsAFailedRewrite(boolean leadsInBetween) {
    play(
        0,
        s -> {
          SimClient former = s.client;
          s.addClient();
          s.clock.run(2_000);
          pause(s, true);
          if (leadsInBetween) {
            s.client.crash(true);
            s.scene.await("the former leader returns", () -> former.status.leads());
            s.addClient();
            s.clock.run(2_000);
          }
          crashAfterFailedRewrite(s);

          s.clock.run(10_000);

          assertThat(former.status.leads()).isTrue();
          assertThat(Register.parse(s.third.file.setting).record().paused()).isFalse();
        });
  }

  /** The returning leader has missed two changes, which lead back to the content that it knows. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLeaderThatHasMissedAFailedRewriteRepeatsIt(boolean inheritedProof) {
    play(
        0,
        s -> {
          if (inheritedProof) {
            assertThat(rewritesOfDeployment(s)).isZero();
          }
          SimClient former = s.client;
          s.scene.stop(former);
          s.addClient();
          s.clock.run(10_000);
          pause(s, true);
          s.clock.run(3_000);
          crashAfterFailedRewrite(s);

          former.mend();
          s.clock.run(10_000);

          assertThat(former.status.leads()).isTrue();
          assertThat(Register.parse(s.third.file.setting).record().paused()).isFalse();
        });
  }

  @Test
  void aProofThatARestartHasLoadedFromTheFileDoesNotCount() {
    play(
        0,
        s -> {
          s.client.crash(true);
          s.third.rewrite();
          s.restart(s.third);
          String loaded = s.third.file.setting;
          assertThat(Register.parse(loaded).proof()).isNotEmpty();

          rewritesOfDeployment(s);
          s.clock.run(5_000);
          assertThat(Register.parse(s.third.file.setting).runId()).isEqualTo(s.third.runId);
          assertThat(rewritesOfDeployment(s)).isZero();
        });
  }

  private static void play(int copies, Consumer<RestartScene> script) {
    RestartScene.play(
        3,
        copies,
        world -> world.nodes.forEach(node -> node.declare(SimConfigFile.ALLOWS)),
        script);
  }

  private static void pause(RestartScene s, boolean paused) {
    s.client.feed(new ElectionInput.Operator(s.clock.now, new Order.Pause(paused)));
    s.clock.run(3_000);
  }

  private static long rewritesOfDeployment(RestartScene s) {
    int before = s.scene.story().length();
    s.replaceClient();
    s.scene.await("the next client leads", () -> s.client.status.leads());
    s.clock.run(3_000);
    return s.scene
        .story()
        .substring(before)
        .lines()
        .filter(l -> l.contains("rewrites its file"))
        .count();
  }

  /** The leader ends the pause and crashes, while the third node's file still has the pause. */
  private static void crashAfterFailedRewrite(RestartScene s) {
    s.third.file.failsUntil = Long.MAX_VALUE;
    s.client.feed(new ElectionInput.Operator(s.clock.now, new Order.Pause(false)));
    s.scene.await("the rewrite fails", () -> s.world.count(Tally.FAILED_REWRITES) > 0);
    s.client.crash(true);
    s.clock.run(100);
    s.third.file.failsUntil = 0;
    assertThat(Register.parse(s.third.file.setting).record().paused()).isTrue();
  }
}
