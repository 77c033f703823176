package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The stored set of attached replicas and the default {@code copies} follow the members. */
class AttachedMembersSimulationTest {

  @Test
  void aReplicaThatIsDownLeavesTheSetAndTheFilesUntilItReturns() {
    RestartScene.play(
        1,
        s -> {
          s.second.crash(true);
          s.clock.run(2_000);
          assertThat(attached(s.scene)).containsExactly(s.third.address);
          assertThat(List.of(s.first, s.third))
              .allSatisfy(node -> assertThat(saved(node)).containsExactly(s.third.address));

          s.second.start(0);
          s.scene.awaitHealth();

          assertThat(List.of(s.first, s.second, s.third))
              .allSatisfy(
                  node ->
                      assertThat(saved(node)).containsExactly(s.second.address, s.third.address));
        });
  }

  @Test
  void aReplicaStaysWhileTheMasterListsIt() {
    RestartScene.play(
        1,
        s -> {
          s.scene.cut(s.client, s.second);
          s.clock.run(20_000);
          assertThat(attached(s.scene)).contains(s.second.address);
        });
  }

  @Test
  void aReplicaStaysUntilAnotherOneHasItsWrites() {
    RestartScene.play(
        1,
        s -> {
          s.scene.cut(s.first, s.third);
          s.clock.run(500);
          s.second.crash(true);
          s.clock.run(10_000);
          assertThat(attached(s.scene)).contains(s.second.address);

          s.separate();
          s.scene.await("it is removed", () -> !attached(s.scene).contains(s.second.address));
        });
  }

  @Test
  void aReplicaOutsideTheMembersBlocksNoFailover() {
    Scene.play(
        4,
        1,
        s -> {
          s.world.addClient(s.world.names().subList(0, 3), false);
          s.clock.run(3_000);
          assertThat(s.world.records.committed.group().replicas()).contains(s.node(3).address);
          assertThat(attached(s)).containsExactly(s.node(1).address, s.node(2).address);

          s.crash(s.node(0), s.node(3));

          s.await("a member is promoted", () -> s.world.master() != s.node(0));
          s.node(0).start(0);
          s.node(3).start(0);
          s.startClient();
        });
  }

  /** Clients that know only the previous members still count it. */
  @Test
  void aConnectedReplicaIsRemovedTenSecondsAfterItHasLeftTheMembers() {
    Scene.play(
        4,
        1,
        s -> {
          SimClient leader = s.startLeader();
          leader.configure(s.world.names().subList(0, 3));
          s.cut(leader, s.node(3));
          s.await("it is no member", () -> !s.members().contains(s.node(3)));

          s.clock.run(9_000);
          assertThat(attached(s)).contains(s.node(3).address);

          s.await("it is removed", () -> !attached(s).contains(s.node(3).address));
          assertThat(s.node(3).replication.up).isTrue();
          leader.configure(s.world.names());
        });
  }

  @Test
  void fiveNodesThatShrinkToThreeSurviveAnotherLoss() {
    Scene.play(
        5,
        2,
        s -> {
          s.world.hasDefaultCopies = true;
          s.startLeader();
          assertThat(s.world.records.committed.copies()).isEqualTo(2);
          s.crash(s.node(3), s.node(4));
          s.clock.run(55_000);
          s.await("three members remain", () -> s.members().size() == 3);
          assertThat(s.world.records.committed.copies()).isOne();
          s.clock.run(1_000);

          s.crash(s.node(0));
          long before = s.world.count(Tally.ACKNOWLEDGED_WRITES);

          s.await("a replica is promoted", () -> s.world.master() != s.node(0));
          s.await("writes resume", () -> s.world.count(Tally.ACKNOWLEDGED_WRITES) > before + 5);
          List.of(0, 3, 4).forEach(i -> s.node(i).start(0));
        });
  }

  @ParameterizedTest(name = "the first client stays: {0}, crash after {1} ms")
  @CsvSource({"true,0", "true,30", "true,100", "false,0", "false,30", "false,100"})
  void aCrashDirectlyAfterTheFirstRaiseIsNotAwaited(boolean stays, int delay) {
    Scene.play(
        3,
        0,
        s -> {
          SimClient first = s.startLeader();
          if (!stays) {
            first.crash(true);
          }
          s.world.hasDefaultCopies = true;
          s.startClient();
          s.await("the value is raised", () -> s.world.records.committed.copies() == 1);
          s.clock.run(delay);

          s.crash(s.node(0));

          s.await("a replica is promoted", () -> s.world.master() != s.node(0));
          s.node(0).start(0);
        });
  }

  @ParameterizedTest(name = "crash after {0} ms")
  @ValueSource(ints = {0, 20, 40, 60, 80, 100, 130, 160, 200, 250, 300, 400, 600})
  void aCrashDirectlyAfterTheFirstElectionIsNotAwaited(int delay) {
    Scene.play(
        new Setup(3, 1, Scene.DOWN_AFTER, 20, 1, true, true, ""),
        s -> {
          s.world.hasDefaultCopies = true;
          s.startClient();
          s.await("a record is committed", () -> s.world.records.committed != null);
          s.clock.run(delay);

          s.crash(s.node(0));

          s.await("a replica is promoted", () -> s.world.master() != s.node(0));
          s.node(0).start(0);
        });
  }

  private static List<NodeAddress> attached(Scene s) {
    return s.world.records.committed.group().attached();
  }

  private static List<NodeAddress> saved(SimNode node) {
    return Register.parse(node.file.setting).record().group().attached();
  }
}
