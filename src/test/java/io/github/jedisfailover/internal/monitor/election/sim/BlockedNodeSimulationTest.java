package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Directed cases of scripts. {@link ScriptCheck} examines each kill in them. */
class BlockedNodeSimulationTest {
  private static final int DOWN_AFTER = 30_000;
  private static final Setup DEFAULTS = new Setup(3, 0, DOWN_AFTER, 1, 1, true, true, "");

  @Test
  void aLeaderThatResignsKeepsItsCount() {
    Scene.play(
        DEFAULTS,
        scene -> {
          scene.startLeader();
          blockTwo(scene, true);
          scene.clock.run(DOWN_AFTER - 100);
          assertThat(scene.world.count(Tally.KILLED_SCRIPTS)).isZero();
          scene.clock.run(4_000);
          assertThat(scene.node(0).script).isNull();
          assertThat(scene.story()).contains("no leader watches that node. Sending SCRIPT KILL");
          scene.node(1).endScript();
        });
  }

  @Test
  void anUnkillableScriptGetsOneKillInEachDownAfterAndOneWarning() {
    Scene.play(
        DEFAULTS,
        scene -> {
          scene.startLeader();
          blockTwo(scene, false);
          scene.clock.run(7 * DOWN_AFTER / 2);
          assertThat(scene.world.count(Tally.LEADERLESS_KILLS)).isEqualTo(2 * 3);
          assertThat(scene.story())
              .containsOnlyOnce("A script has blocked 10.0.0.1:6379")
              .containsOnlyOnce("Cannot kill the script on 10.0.0.1:6379");
          endBoth(scene);
        });
  }

  @Test
  void aPausedClientDoesNotKillALaterScript() {
    Scene.play(
        DEFAULTS,
        scene -> {
          SimClient client = scene.startLeader();
          blockTwo(scene, true);
          scene.clock.run(DOWN_AFTER - 500);
          scene.stop(client);
          endBoth(scene);
          scene.clock.run(1_000);
          blockTwo(scene, true);
          scene.clock.run(6_000);
          client.mend();
          scene.clock.run(DOWN_AFTER / 2);
          assertThat(scene.world.count(Tally.KILLED_SCRIPTS)).isZero();
          endBoth(scene);
        });
  }

  @Test
  void aClientThatNeverLeadsDoesNotKill() {
    Scene.play(
        DEFAULTS,
        scene -> {
          SimClient leader = scene.startLeader();
          scene.world.mayLead = false;
          scene.startClient();
          scene.world.mayLead = true;
          scene.clock.run(2_000);
          leader.crash(true);
          blockTwo(scene, true);
          scene.clock.run(2 * DOWN_AFTER);
          assertThat(scene.world.count(Tally.KILLED_SCRIPTS)).isZero();
          endBoth(scene);
          scene.startClient();
        });
  }

  /** Each heartbeat gets {@code BUSY}, which postpones the next ping. */
  @Test
  void theLeaderKillsAReplicasScriptThatRepliesBusyAtOnce() {
    Scene.play(
        3,
        scene -> {
          scene.startLeader();
          scene.node(1).runScript(false, true);
          scene.node(1).mend();
          scene.await("the script is killed", () -> scene.node(1).script == null);
        });
  }

  /** The failover ends when that replica is marked as down, and its end restarts the count. */
  @Test
  void theLeaderKillsTheScriptOfTheLastReplicaThatAFailoverAwaits() {
    Scene.play(
        new Setup(5, 0, DOWN_AFTER, 1, 1, true, true, ""),
        scene -> {
          scene.startLeader();
          scene.clock.run(2 * DOWN_AFTER);
          scene.node(0).runScript(false, false);
          scene.clock.run(1_000);
          scene.node(4).runScript(false, true);
          scene.clock.run(DOWN_AFTER + 3_000);
          assertThat(scene.story()).contains("+switch-master");
          assertThat(scene.node(4).script).isNull();
          scene.node(0).endScript();
        });
  }

  @Test
  void aNewClientDoesNotUseALoneMasterWhileScriptsHideTheElectionState() {
    Scene.play(
        new Setup(3, 0, DOWN_AFTER, 1, 0, true, true, ""),
        scene -> {
          scene.startLeader().crash(true);
          scene.node(1).runScript(false, true);
          scene.node(2).runScript(false, true);
          scene.clock.run(6_000);
          scene.restart(scene.node(0), "");
          SimClient client = scene.startClient();
          scene.clock.run(5_000);
          assertThat(client.master).isNull();
          scene.node(1).endScript();
          scene.node(2).endScript();
        });
  }

  @Test
  void aNewLeaderKillsAScriptBehindAForwardedPort() {
    Scene.play(
        3,
        scene -> {
          scene.startLeader().crash(true);
          scene.node(1).runScript(true, true);
          scene.world.tunnels = Tunnels.PUBLISHED_PORTS;
          scene.startClient();
          scene.await("the script is killed", () -> scene.node(1).script == null);
        });
  }

  /** Redis is silent for the first 5 s of a script, and then replies {@code BUSY}. */
  @ParameterizedTest
  @ValueSource(ints = {0, 6_000})
  void aNewClientWaitsForTheKillOfTheMastersScriptBehindAForwardedPort(int startsAfter) {
    Scene.play(
        DEFAULTS,
        scene -> {
          startBehindPorts(scene, true, startsAfter);
          scene.clock.run(DOWN_AFTER + 10_000);
          assertThat(scene.node(0).script).isNull();
          assertThat(scene.story()).doesNotContain("+try-failover");
          assertThat(scene.world.leaders()).hasSize(1);
        });
  }

  @Test
  void aNewClientReplacesAMasterWithAnUnkillableScriptBehindAForwardedPort() {
    Scene.play(
        DEFAULTS,
        scene -> {
          startBehindPorts(scene, false, 6_000);
          scene.clock.run(DOWN_AFTER + 10_000);
          assertThat(scene.world.master()).isNotSameAs(scene.node(0));
          scene.node(0).endScript();
        });
  }

  @Test
  void aNewClientOutlastsAStallOfTheMasterBehindAForwardedPort() {
    Scene.play(
        DEFAULTS,
        scene -> {
          scene.world.unreachableAfter = 3_000;
          scene.startLeader().crash(true);
          scene.node(0).stoppedUntil = scene.clock.now + DOWN_AFTER / 2;
          scene.world.tunnels = Tunnels.PUBLISHED_PORTS;
          scene.startClient();
          scene.clock.run(DOWN_AFTER);
          assertThat(scene.story()).doesNotContain("+try-failover");
          assertThat(scene.world.leaders()).hasSize(1);
        });
  }

  @Test
  void aNewClientReplacesAMasterThatStaysSilentBehindAForwardedPort() {
    Scene.play(
        DEFAULTS,
        scene -> {
          scene.world.unreachableAfter = 3_000;
          scene.startLeader().crash(true);
          scene.node(0).isolate(scene.clock.now + 2 * DOWN_AFTER);
          scene.world.tunnels = Tunnels.PUBLISHED_PORTS;
          scene.startClient();
          scene.clock.run(DOWN_AFTER + 10_000);
          assertThat(scene.world.master()).isNotSameAs(scene.node(0));
          scene.clock.run(DOWN_AFTER);
        });
  }

  /**
   * The leader has corrected the other addresses, and its core keeps forgetting the blocked node.
   */
  @Test
  void aLeaderKillsTheScriptOfAConfiguredNodeThatIsNoMember() {
    Scene.play(
        new Setup(3, 1, DOWN_AFTER, 1, 1, true, true, ""),
        scene -> {
          scene.world.tunnels = Tunnels.PUBLISHED_PORTS;
          SimClient founder = scene.startLeader();
          scene.clock.run(10_000);
          scene.node(2).runScript(false, true);
          scene.clock.run(6_000);
          founder.crash(true);
          scene.world.tunnels = Tunnels.NONE;
          scene.startClient();
          scene.clock.run(DOWN_AFTER + 5_000);
          assertThat(scene.node(2).script).isNull();
        });
  }

  private static void startBehindPorts(Scene scene, boolean killable, int startsAfter) {
    scene.world.unreachableAfter = 3_000;
    SimClient former = scene.startLeader();
    scene.clock.run(2 * DOWN_AFTER);
    former.crash(true);
    scene.node(0).runScript(false, killable);
    scene.clock.run(startsAfter);
    scene.world.tunnels = Tunnels.PUBLISHED_PORTS;
    scene.startClient();
  }

  private static void blockTwo(Scene scene, boolean killable) {
    scene.node(0).runScript(false, killable);
    scene.node(1).runScript(true, killable);
  }

  private static void endBoth(Scene scene) {
    scene.node(0).endScript();
    scene.node(1).endScript();
  }
}
