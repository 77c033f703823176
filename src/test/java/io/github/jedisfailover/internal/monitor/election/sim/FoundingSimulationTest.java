package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A new client finds no election state on the nodes in its list. */
@Tag("slow")
class FoundingSimulationTest {
  private static final int NO_PERSISTENCE = 0;

  static Stream<Setup> installations() {
    return IntStream.range(0, 2 * NodeData.DISK_KINDS)
        .mapToObj(i -> new Setup(5, 0, Scene.DOWN_AFTER, 1, i / 2, i % 2 == 0, false, ""));
  }

  @ParameterizedTest
  @MethodSource("installations")
  void aClientFindsTheMembersThatReconnectToARestartedMaster(Setup setup) {
    Scene.play(
        setup,
        s -> {
          String group = restartListedNodes(s);
          SimClient client = startWithShortList(s);
          s.clock.run(300);
          assertThat(client.hasWritableMaster()).isFalse();
          s.awaitHealth();
          assertThat(s.world.records.committed.groupId()).isEqualTo(group);
        });
  }

  @ParameterizedTest(name = "their names resolve: {0}")
  @ValueSource(booleans = {false, true})
  void aLoneMasterIsUsedOnlyIfTheSilentNodesHaveNoDnsEntries(boolean resolve) {
    Scene.play(
        new Setup(3, 0, Scene.DOWN_AFTER, 1, NO_PERSISTENCE, true, false, "")
            .with(Setup.Naming.REPLICA_OF_NAME),
        s -> {
          List<SimNode> others = List.of(s.node(1), s.node(2));
          s.restart(s.node(0), "");
          for (SimNode other : others) {
            s.restart(other, "");
            s.stop(other);
            s.world.dns.set(other.name, resolve ? other.address : null, s.clock.now);
          }
          SimClient client = s.startClient();
          s.clock.run(5_000);
          assertThat(client.master).isEqualTo(resolve ? null : s.node(0));
          others.forEach(other -> s.world.dns.set(other.name, other.address, s.clock.now));
        });
  }

  @Test
  void aCandidatePartitionedFromTheNodesWithElectionStateCreatesNoGroup() {
    Scene.play(
        5,
        s -> {
          String group = restartListedNodes(s);
          s.clock.run(5_000);
          SimClient client = startWithShortList(s);
          s.once("CLIENT LIST TYPE", any -> s.cut(client, s.node(3), s.node(4)));
          s.clock.run(2_000); // The attempt times out.
          Stream.of(client, s.node(3), s.node(4)).forEach(Host::mend);
          s.awaitHealth();
          assertThat(s.world.records.committed.groupId()).isEqualTo(group);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 5_020})
  void aClientWaitsForTheReplicasOfAMasterThatLoadsSlowly(int startMillis) {
    Scene.play(
        5,
        s -> {
          String group = restartListedNodes(s);
          s.node(0).loadingUntil = s.clock.now + 5_000;
          s.node(1).loadingUntil = s.clock.now + 5_500;
          s.clock.run(startMillis);
          startWithShortList(s);
          s.awaitHealth();
          assertThat(s.world.records.committed.groupId()).isEqualTo(group);
        });
  }

  @Test
  void aClientWaitsAlthoughTheListedReplicasHaveConnectedToAnEmptyMaster() {
    Scene.play(
        5,
        s -> {
          String group = restartListedNodes(s);
          startEmpty(s.world.nodes.subList(0, 3));
          s.clock.run(100);
          startWithShortList(s);
          s.awaitHealth();
          assertThat(s.world.records.committed.groupId()).isEqualTo(group);
        });
  }

  @Test
  void aSurveyThatBeganDuringTheWaitForReplicasCreatesNoGroup() {
    Scene.play(
        5,
        s -> {
          String group = restartListedNodes(s);
          Stream.of(s.node(3), s.node(4)).forEach(node -> node.isolate(s.clock.now + 1_000));
          startWithShortList(s);
          s.clock.run(800);
          s.node(2).stoppedUntil = s.clock.now + 1_350;
          s.awaitHealth();
          assertThat(s.world.records.committed.groupId()).isEqualTo(group);
        });
  }

  @Test
  void aCandidateCreatesNoGroupIfTheMasterRestartedAfterItsSurvey() {
    Scene.play(
        3,
        s -> {
          SimClient client = s.startClient();
          s.once("PUBLISH", connection -> connection.requests.heldUntil = s.clock.now + 300);
          s.clock.run(100);
          s.restart(s.node(0), "");
          s.clock.run(1_000);
          assertThat(client.status.leads()).isFalse();
        });
  }

  @Test
  void replicasAreProtectedFromAnEmptyMasterWithoutDelay() {
    Scene.play(
        3,
        s -> {
          NodeData.Write write = s.node(0).data.write();
          s.clock.run(100);
          s.node(0).crash(true);
          s.node(0).data.loseDisk();
          s.clock.run(100);
          s.node(0).start(0);
          s.startLeader();
          assertThat(s.world.master().data.has(write)).isTrue();
        });
  }

  @Test
  void aRunningGroupIsFoundedWithoutDelay() {
    Scene.play(
        3,
        s -> {
          SimClient client = s.startClient();
          s.clock.run(200);
          assertThat(client.hasWritableMaster()).isTrue();
        });
  }

  @Test
  void aMasterThatTheFounderHasNotConfirmedIsNotReportedAsRestarted() {
    Scene.play(
        3,
        s -> {
          SimClient founder = s.startClient();
          s.await("the first commit", () -> s.world.records.committed != null);
          s.stop(founder);
          SimClient second = s.startClient();
          s.await("the second client has a topology", () -> second.master != null);
          assertThat(second.trouble)
              .isEqualTo("has not been confirmed as the master by a leader yet");
        });
  }

  @Test
  void aReplicaThatNeverConnectsDelaysTheFirstElectionOnlyBriefly() {
    Scene.play(
        3,
        s -> {
          s.cut(s.node(2), s.node(0));
          startEmpty(s.world.nodes);
          SimClient client = s.startClient();
          s.clock.run(2_300);
          assertThat(client.hasWritableMaster()).isTrue();
        });
  }

  /** This is a documented limit, because the listed nodes look exactly like a new group. */
  @Test
  void aSecondGroupReportsTheMembersThatWereUnreachable() {
    Scene.play(
        5,
        s -> {
          String group = restartListedNodes(s);
          s.world.guaranteed = false;
          Stream.of(s.node(3), s.node(4)).forEach(node -> node.isolate(s.clock.now + 5_000));
          SimClient client = startWithShortList(s);
          s.clock.run(30_000);
          assertThat(Register.parse(s.node(0).setting).record().groupId()).isNotEqualTo(group);
          assertThat(client.status.readiness().limits())
              .anyMatch(text -> text.contains("10.0.0.3") && text.contains("another group"));

          s.node(3).crash(true);
          s.clock.run(3_000);
          assertThat(client.status.readiness().limits())
              .noneMatch(text -> text.contains("10.0.0.3") && text.contains("another group"));
          s.restart(s.node(3), "");
        });
  }

  /** The new group reuses the term and the sequence numbers of the earlier one. */
  @Test
  void aGroupThatLostAllStateIsFoundedAgain() {
    Scene.play(
        3,
        s -> {
          s.startLeader().crash(true);
          s.clock.run(100);
          String group = s.world.records.committed.groupId();
          s.world.guaranteed = false;
          s.world.nodes.forEach(node -> s.restart(node, ""));
          s.startLeader();
          assertThat(s.term()).isEqualTo(1);
          assertThat(s.world.records.committed.groupId()).isNotEqualTo(group);
        });
  }

  private static void startEmpty(List<SimNode> nodes) {
    for (SimNode node : nodes) {
      node.crash(true);
      node.data.loseDisk();
      node.start(0);
    }
  }

  /** Returns the group's ID. The master starts last, so no replica has connected to it yet. */
  private static String restartListedNodes(Scene s) {
    s.startLeader().crash(true);
    s.clock.run(100);
    List<SimNode> listed = s.world.nodes.subList(0, 3);
    listed.forEach(node -> node.data.save());
    if (s.world.setup.diskKind() == NO_PERSISTENCE) {
      // A snapshot that a full resynchronization has left would be protected without delay.
      listed.forEach(node -> node.data.loseDisk());
    }
    s.node(0).crash(true);
    listed.subList(1, 3).forEach(node -> s.restart(node, ""));
    s.clock.run(100);
    s.restart(s.node(0), "");
    return s.world.records.committed.groupId();
  }

  private static SimClient startWithShortList(Scene s) {
    return s.world.addClient(s.world.addresses().subList(0, 3), false);
  }
}
