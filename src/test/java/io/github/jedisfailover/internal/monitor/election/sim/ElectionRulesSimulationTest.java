package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each test plays a short sequence of faults that would do harm without one rule of the protocol.
 */
class ElectionRulesSimulationTest {
  @Test
  void aLatePromotionOfADeposedLeaderDoesNotRun() {
    Scene.play(
        3,
        s -> {
          SimClient first = s.startLeader();
          s.once(
              "MakeMaster",
              connection -> {
                connection.requests.heldUntil = s.clock.now + 5_000;
                s.stop(first);
              });
          s.node(0).crash(true);
          s.await("the leader has sent the promotion", first::isPaused);
          s.startClient();
          s.clock.run(5_100);
          assertThat(s.term()).isGreaterThan(1);
          assertThat(s.world.master()).isNotSameAs(s.node(0));
          s.node(0).start(0);
        });
  }

  @Test
  void onlyOneOfTwoSimultaneousCandidatesHoldsANode() {
    Scene.play(
        3,
        s -> {
          s.world.leastGap = 20;
          s.startClient();
          s.startClient();
          s.awaitHealth();
        });
  }

  @Test
  void aLeaderSeizesANodeAgainAfterItsConnectionWasClosed() {
    Scene.play(
        3,
        s -> {
          SimClient leader = s.startLeader();
          s.node(1).dismissClients(null);
          s.clock.run(300);
          s.switchOver(leader, s.node(1));
          s.await("the switchover is committed", () -> s.world.master() == s.node(1));
        });
  }

  @Test
  void aMasterThatOnlyAMinorityHasStoredIsNotPublished() {
    Scene.play(
        3,
        s -> {
          SimClient leader = s.startLeader();
          s.once(
              "MakeMaster",
              connection -> s.cut(leader, s.node(connection.node == s.node(1) ? 2 : 1)));
          s.node(0).crash(true);
          s.await("a replica is promoted", () -> s.node(1).isMaster() || s.node(2).isMaster());
          s.clock.run(500);
          assertThat(leader.master).isSameAs(s.node(0));
          s.node(0).start(0);
        });
  }

  @Test
  void aNewClientDoesNotUseTheMasterOfAnUncommittedSwitchover() {
    Scene.play(
        3,
        s -> {
          SimClient first = s.startLeader();
          s.once("StepDown", any -> s.cut(first, s.node(1), s.node(2)));
          s.switchOver(first, s.node(1));
          s.await("the old master has stepped down", () -> !s.node(0).isMaster());
          s.clock.run(100);
          assertThat(Register.parse(s.node(0).setting).record().master())
              .isEqualTo(s.node(1).address);
          assertThat(s.world.master()).isSameAs(s.node(0));
          first.crash(true);
          s.startClient();
        });
  }

  @Test
  void aFirstMasterThatAnUncommittedSwitchoverHasDemotedIsPromotedAgain() {
    Scene.play(
        3,
        1,
        s -> {
          SimClient first = s.startLeader();
          s.once("StepDown", any -> s.stop(first));
          s.switchOver(first, s.node(1));
          s.await("the old master has stepped down", () -> !s.node(0).isMaster());
          first.crash(true);
          s.restart(s.node(2), ""); // The replicas no longer prove that they have all writes.
          s.startLeader();
          assertThat(s.world.master()).isSameAs(s.node(0));
        });
  }

  @Test
  void aMasterThatRestartsDetachedFromItsSnapshotIsNotPromotedAgain() {
    Scene.play(
        5,
        1,
        s -> {
          s.startLeader().crash(true);
          s.startLeader();
          s.stop(s.node(4)); // It may be the only replica with an acknowledged write.
          s.restart(s.node(0), "");
          for (int i = 0; i < 100; i++) {
            s.clock.run(20);
            assertThat(s.node(0).isMaster()).isFalse();
          }
        });
  }

  @Test
  void replicatedWritesContinueWhileANewEpochOfTheSameMasterChecksItsReplicas() {
    Scene.play(
        3,
        1,
        s -> {
          SimClient first = s.startLeader();
          SimClient writer = s.startClient();
          s.awaitHealth();
          s.once("MakeMaster", any -> s.stop(first));
          s.switchOver(first, s.node(1));
          s.await("the target is promoted", () -> s.node(1).isMaster());
          first.crash(true);
          s.await(
              "the next leader has checked the replicas",
              () -> {
                assertThat(writer.status.copies()).isEqualTo(1);
                PersistentState.Group group = s.world.records.committed.group();
                return group.configEpoch() > 0 && !group.nodes().level().isEmpty();
              });
        });
  }

  @Test
  void theFirstElectionNeedsTheMasterEvenIfItIsNotConfigured() {
    Scene.play(
        4,
        s -> {
          SimClient client = s.world.addClient(s.world.addresses().subList(1, 4), false);
          s.once("CLIENT LIST TYPE", any -> s.cut(client, s.node(0)));
          s.await("the client stands", () -> !client.talksWith(s.node(0), s.clock.now));
          s.clock.run(2_500);
          assertThat(s.world.records.committed).isNull();
        });
  }

  @Test
  void aListThatSharesOnlyTheRestartedMasterCreatesNoSecondGroup() {
    Scene.play(
        5,
        1,
        s -> {
          List<NodeAddress> nodes = s.world.addresses();
          SimClient first = s.world.addClient(nodes.subList(0, 3), false);
          s.awaitHealth();
          first.crash(true);
          s.restart(s.node(0), "");
          SimClient second =
              s.world.addClient(List.of(nodes.get(0), nodes.get(3), nodes.get(4)), false);
          s.clock.run(3_000);
          assertThat(second.status.leads()).isFalse();
          s.startClient();
        });
  }

  @Test
  void aMasterThatFreezesBeforeItsFirstInfoIsAcceptedWhenItReturns() {
    Scene.play(
        3,
        1,
        s -> {
          s.startClient();
          s.await("the client leads", () -> s.world.records.committed != null);
          s.stop(s.node(0));
          s.await(
              "the failover has begun",
              () -> CoreAction.Detach.NOBODY.equals(s.node(1).replication.master));
          assertThat(s.world.records.committed.masterRunId()).isEmpty();
        });
  }

  @Test
  void aTermWhoseFirstRecordHasReachedOneNodeIsNotUsedAgain() {
    Scene.play(
        3,
        s -> {
          s.startLeader().crash(true);
          SimClient second = s.startClient();
          s.world.trap =
              (connection, command) -> {
                if (second.status.leads()) {
                  s.cut(second, s.node(0), s.node(1));
                }
              };
          s.await("the second client leads", () -> second.status.leads());
          s.clock.run(20);
          second.crash(true);
          assertThat(s.term()).isEqualTo(1);
          assertThat(Register.parse(s.node(2).setting).record().term()).isEqualTo(2);
          s.cut(s.startClient(), s.node(2));
          s.await("the third client leads", () -> s.term() > 1);
        });
  }

  @ParameterizedTest(name = "with an old register: {0}")
  @ValueSource(booleans = {false, true})
  void aRestartedNodeDoesNotCountForAMajority(boolean old) {
    Scene.play(
        3,
        s -> {
          SimClient first = s.startLeader();
          String before = s.node(0).setting;
          s.cut(first, s.node(2));
          s.switchOver(first, s.node(1));
          s.await("the switchover is committed", () -> s.world.master() == s.node(1));
          first.crash(true);
          s.restart(s.node(0), old ? before : "");
          s.cut(s.startClient(), s.node(1));
          s.clock.run(3_000);
          assertThat(s.term()).isEqualTo(1);
        });
  }

  @Test
  void aDeposedLeaderGetsNoMajorityFromARestartedNode() {
    Scene.play(
        3,
        s -> {
          SimClient first = s.startLeader();
          s.cut(first, s.node(1));
          first.cut(s.node(2), s.clock.now + 400);
          s.node(2).cut(first, s.clock.now + 400);
          SimClient second = s.startClient();
          s.cut(second, s.node(0));
          s.switchOver(second, s.node(1));
          s.await("the second client has taken the lead", () -> s.term() == 2);
          second.crash(true);
          s.restart(s.node(2), "");
          assertThat(first.reachesAt(s.node(2))).isGreaterThan(s.clock.now);
          s.await("the first client resigns", () -> !first.status.leads());
        });
  }

  @Test
  void aMajorityOfAClientsOwnListElectsNoLeader() {
    Scene.play(
        5,
        s -> {
          s.startLeader().crash(true);
          SimClient second = s.world.addClient(s.world.addresses().subList(0, 3), false);
          s.cut(second, s.node(2), s.node(3), s.node(4));
          s.clock.run(3_000);
          assertThat(s.term()).isEqualTo(1);
          assertThat(second.status.leads()).isFalse();
        });
  }

  @Test
  void newMembersAloneCannotCommitAChangeOfMembers() {
    Scene.play(
        3,
        s -> {
          SimClient leader = s.startLeader();
          beginAddingTwoMembers(s, leader, 1, 2);
          s.clock.run(100);
          s.world.trap = (connection, command) -> {};
          leader.crash(true);
          s.cut(s.startClient(), s.node(0), s.node(3), s.node(4));
          s.await("the other old members elect a leader", () -> s.term() > 1);
        });
  }

  @Test
  void aRecoveryReplacesAMasterThatRestartedEmpty() {
    Scene.play(
        new Setup(3, 0, Scene.DOWN_AFTER, 1, 0, true, true, ""),
        s -> {
          s.startLeader().crash(true);
          s.restart(s.node(0), "");
          s.restart(s.node(1), "");
          s.cut(s.node(0), s.node(1), s.node(2));
          s.startClient();
          s.await("the node with the data is the master", () -> s.world.master() == s.node(2));
        });
  }

  @Test
  void oldMembersAloneCannotCommitAChangeOfMembers() {
    Scene.play(
        3,
        s -> {
          SimClient leader = s.startLeader();
          beginAddingTwoMembers(s, leader, 2, 3, 4);
          s.clock.run(500);
        });
  }

  /** A lease may predate the leader and be longer than its own, or be renewed during its term. */
  @ParameterizedTest
  @CsvSource({"2000, false", "500, false", "2000, true"})
  void aNewLeaderWaitsForTheLeasesEvenIfTheReplicasLostTheMasterLongAgo(
      int downAfter, boolean renews) {
    Scene.play(
        3,
        s -> {
          SimClient first = s.startLeader();
          SimClient writer = s.world.addClient(s.world.addresses(), true);
          s.cut(s.node(0), s.node(1), s.node(2));
          s.node(1).replication.killLink();
          s.node(2).replication.killLink();
          s.clock.run(2 * Scene.DOWN_AFTER);
          assertThat(writer.leaseUntil).isGreaterThan(s.clock.now);
          s.stop(writer);
          first.crash(true);
          s.world.downAfter = downAfter;
          SimClient second = s.startClient();
          s.cut(second, s.node(0));
          s.await("the second client leads", () -> s.term() > 1);
          s.clock.run(10);
          if (renews) {
            writer.mend();
            s.clock.run(600);
            s.stop(writer);
          }
          s.reportNoRoute(second, s.node(0));
          s.await("the master is replaced", () -> s.world.master() != s.node(0));
        });
  }

  @Test
  void aClientThatIsPartitionedWithTheMasterLosesItsLease() {
    Scene.play(
        3,
        s -> {
          SimClient leader = s.startLeader();
          SimClient writer = s.world.addClient(s.world.addresses(), true);
          s.awaitHealth();
          s.cut(s.node(0), leader, s.node(1), s.node(2));
          s.cut(writer, s.node(1), s.node(2));
          s.await("the master is replaced", () -> s.world.master() != s.node(0));
          s.clock.run(500);
          assertThat(writer.master).isSameAs(s.node(0));
        });
  }

  @Test
  void allMembersTogetherRecoverAfterHalfOfThemHaveRestarted() {
    Scene.play(
        4,
        s -> {
          s.startLeader();
          s.restart(s.node(2), "");
          s.restart(s.node(3), "");
          s.await("a leader is elected", () -> s.term() > 1);
          assertThat(s.world.count(Tally.RECOVERIES)).isEqualTo(1);
        });
  }

  @ParameterizedTest(name = "the replicas answer after {0} ms")
  @ValueSource(ints = {0, 800})
  void aMasterThatItsReplicasStillReachIsNotReplaced(int delay) {
    Scene.play(
        3,
        s -> {
          SimClient leader = s.startLeader();
          s.cut(leader, s.node(0));
          s.once(
              "DropMasterLink",
              any -> leader.connections.forEach(c -> c.replies.heldUntil = s.clock.now + delay));
          s.clock.run(3 * Scene.DOWN_AFTER);
          assertThat(s.world.count(Tally.FAILOVERS)).isZero();
        });
  }

  @Test
  void aFrozenMasterIsReplacedAlthoughItsReplicasReportTheirLinksAsUp() {
    Scene.play(
        3,
        s -> {
          s.startLeader();
          s.stop(s.node(0));
          s.await("the master is replaced", () -> s.world.master() != s.node(0));
        });
  }

  /**
   * Adds two members. The leader is partitioned from the {@code lost} nodes as soon as it sends the
   * first record with the new members.
   */
  private static void beginAddingTwoMembers(Scene s, SimClient leader, int... lost) {
    s.world.addNode(s.node(0).address).start(0);
    s.world.addNode(s.node(0).address).start(0);
    s.world.trap =
        (connection, command) -> {
          if (Register.parse(leader.sentRegister).record().members().all().size() > 3) {
            for (int index : lost) {
              s.cut(leader, s.node(index));
            }
          }
        };
    leader.configure(s.world.addresses());
    s.await("the change has begun", () -> !leader.talksWith(s.node(lost[0]), s.clock.now));
  }
}
