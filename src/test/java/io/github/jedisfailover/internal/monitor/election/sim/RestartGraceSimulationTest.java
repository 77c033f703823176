package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With the default {@code copies}, {@code restartGrace} delays a promotion and loses no write. */
class RestartGraceSimulationTest {
  private static final int GRACE = 12_000;
  private static final int NO_PERSISTENCE = 0;

  @ParameterizedTest(name = "it restarts as a master: {0}")
  @ValueSource(booleans = {false, true})
  void aMasterThatReturnsWithACompleteSnapshotKeepsItsRole(boolean keepsRoles) {
    play(
        NodeData.SNAPSHOT,
        s -> {
          s.world.keepsRoles = keepsRoles;
          NodeData.Write last = replicatedWrite(s);
          s.node(0).data.save();
          crashAndAssertNoPromotion(s, GRACE / 2);
          s.node(0).start(0);

          assertThat(awaitWrites(s)).isSameAs(s.node(0));
          assertThat(s.node(0).data.has(last)).isTrue();
        });
  }

  /** The replicas must not copy it, although the leader cannot react to its return. */
  @ParameterizedTest
  @MethodSource("diskKinds")
  void aMasterThatCannotProveItsDataIsReplacedWhenItReturns(int diskKind) {
    play(
        diskKind,
        s -> {
          s.world.keepsRoles = true;
          SimClient leader = s.world.clients.get(0);
          s.node(0).data.save();
          NodeData.Write last = replicatedWrite(s);
          crashAndAssertNoPromotion(s, GRACE / 2);
          s.stop(leader);
          s.node(0).start(0);
          s.clock.run(900);
          leader.mend();
          long returnedAt = s.clock.now;

          SimNode next = awaitWrites(s);
          assertThat(next).isNotSameAs(s.node(0));
          assertThat(next.data.has(last)).isTrue();
          assertThat(s.clock.now - returnedAt).isLessThan(GRACE / 4);
        });
  }

  @ParameterizedTest(name = "whenUncertain is promote: {0}")
  @ValueSource(booleans = {false, true})
  void theReplicaWithAllWritesIsPromotedWhenTheGraceEnds(boolean promotesUncertain) {
    play(
        NodeData.AOF,
        world -> world.promotesUncertain = promotesUncertain,
        s -> {
          s.cut(s.node(0), s.node(1));
          NodeData.Write last = replicatedWrite(s);
          crashAndAssertNoPromotion(s, GRACE - 500);

          assertThat(awaitWrites(s).data.has(last)).isTrue();
          assertThat(s.story()).doesNotContain("although too few replicas answer");
          s.node(0).start(0);
        });
  }

  @Test
  void anExplicitCopiesDisablesTheGrace() {
    play(
        NodeData.AOF,
        world -> world.hasDefaultCopies = false,
        s -> {
          s.crash(s.node(0));
          s.clock.run(GRACE / 4);

          assertThat(s.world.nodes).anyMatch(node -> node.alive && node.isMaster());
          s.node(0).start(0);
        });
  }

  static List<Integer> diskKinds() {
    return List.of(NO_PERSISTENCE, NodeData.SNAPSHOT, NodeData.AOF);
  }

  private static NodeData.Write replicatedWrite(Scene s) {
    NodeData.Write write = s.node(0).data.write();
    s.await("a replica has the write", () -> s.node(2).data.has(write));
    return write;
  }

  private static void crashAndAssertNoPromotion(Scene s, int millis) {
    s.crash(s.node(0));
    s.clock.run(millis);
    assertThat(s.world.nodes).noneMatch(node -> node.alive && node.isMaster());
  }

  private static SimNode awaitWrites(Scene s) {
    SimClient client = s.world.clients.get(0);
    s.await("the client can write", client::hasWritableMaster);
    return client.master;
  }

  private static void play(int diskKind, Consumer<Scene> script) {
    play(diskKind, world -> {}, script);
  }

  private static void play(int diskKind, Consumer<ElectionWorld> settings, Consumer<Scene> script) {
    Scene.play(
        new Setup(3, 1, Scene.DOWN_AFTER, 1, diskKind, true, true, ""),
        s -> {
          s.world.hasDefaultCopies = true;
          s.world.restartGrace = GRACE;
          settings.accept(s.world);
          s.startLeader();
          s.clock.run(3_000);
          script.accept(s);
        });
  }
}
