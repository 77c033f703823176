package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With {@code copies}, the master crashes while the former one waits for its synchronization. */
@Tag("slow")
class RejoiningSimulationTest {
  @ParameterizedTest(name = "the former master has restarted: {0}")
  @ValueSource(booleans = {false, true})
  void theCaughtUpReplicaIsPromoted(boolean restarts) {
    play(
        restarts,
        false,
        (scene, rejoining) -> {
          SimNode master = scene.world.master();
          scene.clock.run(2_500);
          assertThat(obstacles(scene)).isEmpty();
          rejoining.failOverWithoutOperator(scene.node(0));
          assertThat(scene.world.master()).isNotIn(master, scene.node(0));
        });
  }

  @Test
  void aReplicaThatHasAcknowledgedWritesAndRestartedBlocksAStrictLeader() {
    play(
        false,
        true,
        (scene, rejoining) -> {
          rejoining.acknowledgeAloneAndRestart(scene.node(0));
          scene.clock.run(2_500);
          assertBlocksAfterCrash(scene);
        });
  }

  @Test
  void aStrictLeaderThatHasNotSeenTheAttachmentBlocks() {
    play(
        true,
        true,
        (scene, rejoining) -> {
          rejoining.replaceClients();
          scene.clock.run(5_000);
          assertBlocksAfterCrash(scene);
        });
  }

  @Test
  void theWritesOfAReplicaThatHasRestartedAreTakenFromTheMastersFile() {
    play(
        false,
        false,
        (scene, rejoining) -> {
          rejoining.acknowledgeAloneAndRestart(scene.node(0));
          scene.clock.run(2_500);
          SimNode master = scene.world.master();
          NodeData.Write last = master.data.write();
          scene.crash(master);
          scene.clock.run(10_000);
          assertThat(obstacles(scene)).singleElement().asString().contains("Restore [" + master);
          master.start(0);
          scene.await("the client can write", scene.world.clients.get(0)::hasWritableMaster);
          assertThat(scene.world.master().data.has(last)).isTrue();
        });
  }

  @Test
  void aLeaderThatHasNotSeenTheAttachmentPromotesTheCaughtUpReplica() {
    play(
        true,
        false,
        (scene, rejoining) -> {
          SimNode master = scene.world.master();
          rejoining.replaceClients();
          scene.clock.run(5_000);
          rejoining.failOverWithoutOperator(scene.node(0));
          assertThat(scene.world.master()).isNotIn(master, scene.node(0));
        });
  }

  private static void assertBlocksAfterCrash(Scene scene) {
    SimNode master = scene.world.master();
    assertThat(obstacles(scene)).singleElement().asString().contains("Wait until these replicas");
    scene.crash(master);
    scene.clock.run(10_000);
    assertThat(scene.world.master()).isSameAs(master);
    assertThat(obstacles(scene))
        .singleElement()
        .asString()
        .contains("[" + scene.node(0).address + "] is running", "Restore [" + master.address + "]");
    master.start(0);
    scene.clock.run(5_000);
    assertThat(obstacles(scene))
        .singleElement()
        .asString()
        .contains("To resume writes, choose the master")
        .doesNotContainIgnoringCase("start the");
  }

  private static List<String> obstacles(Scene scene) {
    return scene.world.clients.get(0).status.readiness().obstacles();
  }

  private static void play(boolean restarts, boolean strict, BiConsumer<Scene, Rejoining> script) {
    Scene.play(
        new Setup(3, 1, Scene.DOWN_AFTER, 1, NodeData.AOF, true, true, ""),
        scene -> {
          ElectionFaults faults = new ElectionFaults(scene.world);
          scene.world.strict = strict;
          scene.startLeader();
          Rejoining rejoining = new Rejoining(scene.world, faults);
          assertThat(rejoining.replaceMaster(restarts)).isTrue();
          script.accept(scene, rejoining);
          faults.crashed.addAll(scene.world.nodes);
          faults.end();
          new Ending(scene.world, faults.crashed).awaitHealthOrOperator();
        });
  }
}
