package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After several faults, a group with {@code copies} resumes once all of its nodes answer. */
class RecoverySimulationTest {
  private static final int NO_PERSISTENCE = 0;

  @Test
  void theMastersAppendOnlyFileIsKeptAfterARestartOfAllNodes() {
    play(
        NodeData.AOF,
        s -> {
          NodeData.Write last = s.node(0).data.write();
          restartAll(s);

          assertThat(awaitWrites(s).data.has(last)).isTrue();
        });
  }

  @Test
  void replicasThatReturnAtOtherAddressesCountAsAnswering() {
    Scene.play(
        setup(NodeData.AOF).with(Setup.Naming.WITHOUT_ROLE),
        s -> {
          s.startLeader();
          s.clock.run(3_000);
          NodeData.Write last = s.node(0).data.write();
          s.crash(s.node(0), s.node(1), s.node(2));
          for (SimNode replica : List.of(s.node(1), s.node(2))) {
            new Moves(s.world).move(replica, s.world.addVacancy()).start(0);
          }
          assertWaits(s);
          s.node(0).start(0);

          assertThat(awaitWrites(s).data.has(last)).isTrue();
        });
  }

  @Test
  void anAppendOnlyFileThatAReplicaHasCopiedOutranksALaggingSurvivor() {
    play(
        NodeData.AOF,
        s -> {
          s.world.keepsRoles = true;
          SimClient leader = s.world.clients.get(0);
          s.cut(s.node(0), s.node(1));
          s.clock.run(300);
          s.stop(leader);
          NodeData.Write last = s.node(0).data.write();
          s.crash(s.node(0));
          s.node(0).start(0);
          s.clock.run(1_500);
          assertThat(s.node(2).replication.up).isTrue();
          leader.mend();

          assertThat(awaitWrites(s).data.has(last)).isTrue();
        });
  }

  @Test
  void aMovedReplicaCountsAsAnsweringWhileAnotherOneIsDown() {
    Scene.play(
        setup(NodeData.AOF).with(Setup.Naming.WITHOUT_ROLE),
        s -> {
          s.startLeader();
          s.clock.run(3_000);
          s.crash(s.node(1));
          s.clock.run(3_000);
          NodeData.Write last = s.node(0).data.write();
          s.crash(s.node(0), s.node(2));
          s.clock.run(500);
          new Moves(s.world).move(s.node(2), s.world.addVacancy()).start(0);
          s.node(0).start(0);

          assertThat(awaitWrites(s).data.has(last)).isTrue();
          s.node(1).start(0);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void theNewestSnapshotIsChosenAfterARestartOfAllNodes(int newest) {
    play(
        NodeData.SNAPSHOT,
        s -> {
          s.world.nodes.forEach(node -> node.data.save());
          NodeData.Write last = s.node(0).data.write();
          s.clock.run(200);
          s.node(newest).data.save();
          restartAll(s);

          assertThat(awaitWrites(s).data.has(last)).isTrue();
        });
  }

  @Test
  void aGroupWithoutPersistenceRestartsEmpty() {
    play(
        NO_PERSISTENCE,
        s -> {
          s.world.acceptsLosses = true;
          restartAll(s);

          assertThat(awaitWrites(s).isMaster()).isTrue();
        });
  }

  @Test
  void anEmptyMasterYieldsToAReplicaWithData() {
    play(
        NodeData.AOF,
        s -> {
          NodeData.Write last = s.node(0).data.write();
          s.clock.run(200);
          s.crash(s.node(0), s.node(1), s.node(2));
          s.node(0).data.loseDisk();
          s.node(1).data.loseDisk();
          s.node(0).start(0);
          s.node(1).start(0);
          assertWaits(s);
          s.node(2).start(0);

          assertThat(awaitWrites(s).data.has(last)).isTrue();
        });
  }

  @Test
  void aLoadingNodeIsAwaited() {
    play(
        NodeData.AOF,
        s -> {
          NodeData.Write last = s.node(0).data.write();
          s.crash(s.node(0), s.node(1), s.node(2));
          s.node(0).start(12_000);
          s.node(1).start(0);
          s.node(2).start(0);
          assertWaits(s);

          assertThat(awaitWrites(s).data.has(last)).isTrue();
        });
  }

  @Test
  void theSurvivingReplicaIsPreferredToTheMastersFile() {
    play(
        NodeData.AOF,
        s -> {
          s.crash(s.node(0), s.node(2));
          s.node(0).start(0);
          assertWaits(s);
          s.node(2).start(0);

          assertThat(awaitWrites(s)).isSameAs(s.node(1));
        });
  }

  @ParameterizedTest(name = "the master keeps its disk: {0}")
  @ValueSource(booleans = {true, false})
  void aSurvivorThatWasBehindYieldsOnlyToAMasterWithData(boolean keepsDisk) {
    play(
        NodeData.AOF,
        s -> {
          s.cut(s.node(0), s.node(1));
          s.clock.run(1_500);
          NodeData.Write last = s.node(0).data.write();
          s.crash(s.node(0), s.node(2));
          if (!keepsDisk) {
            s.world.acceptsLosses = true;
            s.node(0).data.loseDisk();
          }
          s.clock.run(5_000);
          s.world.nodes.forEach(Host::mend);
          s.node(0).start(0);
          s.node(2).start(0);

          SimNode master = awaitWrites(s);
          assertThat(master).isSameAs(s.node(keepsDisk ? 0 : 1));
          assertThat(master.data.has(last)).isEqualTo(keepsDisk);
        });
  }

  @Test
  void aReplicaThatRestartsJustBeforeTheMasterCrashesDelaysWritesUntilTheMasterIsBack() {
    play(
        NodeData.AOF,
        s -> {
          s.crash(s.node(2));
          s.node(2).start(0);
          s.crash(s.node(0));
          assertWaits(s);
          s.node(0).start(0);

          assertThat(awaitWrites(s)).isSameAs(s.node(1));
        });
  }

  @ParameterizedTest(name = "{0} ms after the attachment")
  @ValueSource(ints = {0, 100, 300, 3_000})
  void aRestartedReplicaThatAwaitsItsSynchronizationBlocksNoFailover(int delay) {
    play(
        NodeData.AOF,
        s -> {
          s.node(0).replication.syncDelayMillis = 20_000;
          s.crash(s.node(2));
          s.node(2).start(0);
          s.await("it is attached", () -> s.node(2).replication.isSyncing());
          s.clock.run(delay);
          s.crash(s.node(0));

          assertThat(awaitWrites(s)).isSameAs(s.node(1));
          s.node(0).start(0);
        });
  }

  @ParameterizedTest(name = "{0} ms after the attachment")
  @ValueSource(ints = {0, 200, 500})
  void aSecondCrashJustAfterARejoinNeedsNoOperator(int delay) {
    play(
        NodeData.AOF,
        s -> {
          s.crash(s.node(0));
          SimNode second = awaitWrites(s);
          s.clock.run(1_500);
          second.replication.syncDelayMillis = 20_000;
          s.node(0).start(0);
          s.await("it is attached", () -> s.node(0).replication.isSyncing());
          s.clock.run(delay);
          s.crash(second);

          assertThat(awaitWrites(s)).isNotIn(second, s.node(0));
          second.start(0);
        });
  }

  @Test
  void strictWaitsForTheOperatorAlthoughAllNodesAnswer() {
    Scene.play(
        setup(NodeData.AOF),
        s -> {
          s.world.strict = true;
          SimClient leader = s.startLeader();
          s.clock.run(3_000);
          restartAll(s);
          assertWaits(s);
          assertThat(String.join("", leader.status.readiness().obstacles()))
              .contains("To resume writes, choose the master");

          s.world.writes.operatorChooses();
          leader.feed(
              new ElectionInput.Operator(1, new Order.Settle(Setup.GROUP, s.node(0).address)));
        });
  }

  private static void restartAll(Scene s) {
    List<SimNode> nodes = s.world.nodes;
    s.crash(nodes.toArray(SimNode[]::new));
    s.clock.run(500);
    nodes.forEach(node -> node.start(0));
  }

  private static void assertWaits(Scene s) {
    s.clock.run(10_000);
    assertThat(s.world.nodes).noneMatch(node -> node.alive && node.isMaster());
  }

  private static SimNode awaitWrites(Scene s) {
    SimClient client = s.world.clients.get(0);
    s.await("the client can write", client::hasWritableMaster);
    return client.master;
  }

  private static Setup setup(int diskKind) {
    return new Setup(3, 1, Scene.DOWN_AFTER, 1, diskKind, true, true, "");
  }

  private static void play(int diskKind, Consumer<Scene> script) {
    Scene.play(
        setup(diskKind),
        s -> {
          s.startLeader();
          s.clock.run(3_000);
          script.accept(s);
        });
  }
}
