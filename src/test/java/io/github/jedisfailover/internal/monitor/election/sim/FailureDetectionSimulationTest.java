package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each row of the failure table, with the default {@code downAfter} and a client that holds a
 * lease.
 */
@Tag("slow")
class FailureDetectionSimulationTest {
  private static final int DOWN_AFTER = 30_000;
  private static final int UNREACHABLE_AFTER = 3_000;
  private static final int LEASE = 2_000;

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aMasterThatPausesForItsShutdownIsSwitchedOver(int copies) {
    play(
        3,
        copies,
        0,
        s -> {
          s.cut(s.node(1), s.node(0));
          s.clock.run(200);
          NodeData.Write last = s.node(0).data.write();
          s.node(0).shutdownAt = s.clock.now + 10_000;
          assertReplaced(s, 1_000, 2_500);
          assertThat(s.world.master().data.has(last)).isTrue();
        });
  }

  /** With {@code copies}, an exit in the middle of a switchover costs a full resynchronization. */
  @Test
  void aPauseUntilTheNextAcknowledgementStartsNoSwitchover() {
    play(
        3,
        1,
        0,
        s -> {
          for (int i = 0; i < 4; i++) {
            s.node(0).shutdownAt = s.clock.now + 1_100;
            assertKept(s, 3_250);
          }
        });
  }

  @Test
  void aShutdownContinuesWhileNoReplicaHasAllWrites() {
    play(
        3,
        0,
        0,
        s -> {
          s.cut(s.node(0), s.node(1), s.node(2));
          s.clock.run(200);
          s.node(0).shutdownAt = s.clock.now + 10_000;
          assertKept(s, 10_000);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 13_000, 25_000})
  void anExitIsRecognizedAlsoAfterAHang(int hang) {
    play(
        3,
        0,
        0,
        s -> {
          s.stop(s.node(0));
          assertKept(s, hang);
          s.crash(s.node(0));
          assertReplaced(s, 0, 1_000);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void anExitWhoseAddressVanishesWaitsForTheLeases(int copies) {
    play(
        3,
        copies,
        0,
        s -> {
          s.crash(s.node(0));
          s.node(0).silent = true;
          assertReplaced(s, LEASE, 3_500);
        });
  }

  @Test
  void anExitIsRecognizedIfTheCloseArrivesLate() {
    play(
        3,
        0,
        0,
        s -> {
          s.node(0).connections.forEach(c -> c.replies.heldUntil = s.clock.now + 4_000);
          s.crash(s.node(0));
          s.node(0).silent = true;
          assertReplaced(s, 4_000 + LEASE, 8_000);
        });
  }

  @Test
  void aNewLeaderRemembersTheCloseThatItSawAsAFollower() {
    play(
        3,
        0,
        0,
        s -> {
          s.world.leaders().get(0).crash(true);
          s.crash(s.node(0));
          s.node(0).silent = true;
          assertReplaced(s, LEASE, 6_000);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void aSilentReplicaAbstainsAndIsNotPromoted(int silent) {
    play(
        5,
        0,
        0,
        s -> {
          s.node(0).writesPausedUntil =
              s.clock.now + 60_000; // All replicas report the same offset.
          s.clock.run(11_000);
          s.stop(s.node(silent));
          s.crash(s.node(0));
          assertReplaced(s, LEASE, 3_500);
        });
  }

  @Test
  void aCloseBeforeAPartitionIsNoExit() {
    play(
        3,
        0,
        0,
        s -> {
          s.node(0).dismissClients(null);
          s.node(0).silent = true;
          s.clock.run(10);
          s.node(0).isolate(s.clock.now + 20_000);
          assertKept(s, 20_000);
          s.node(0).silent = false;
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, UNREACHABLE_AFTER})
  void theLinksOfAMasterThatFeedsItsReplicasAreNotClosed(int unreachableAfter) {
    play(
        3,
        0,
        unreachableAfter,
        s -> {
          SimClient leader = s.world.leaders().get(0);
          s.cut(leader, s.node(0));
          s.once("DropMasterLink", any -> s.world.check(false, "a working link is closed"));
          assertKept(s, unreachableAfter == 0 ? DOWN_AFTER + 5_000 : 8_000);
          assertThat(s.world.leaders()).hasSize(1).doesNotContain(leader);
        });
  }

  @Test
  void anIdleMasterIsKeptIfAReplicaReconnects() {
    play(
        3,
        0,
        UNREACHABLE_AFTER,
        s -> {
          s.world.clients.forEach(client -> s.cut(client, s.node(0)));
          assertKept(s, 2 * DOWN_AFTER);
        });
  }

  @Test
  void aBusyMasterThatOnlyTheReplicasReachKeepsDownAfter() {
    play(
        3,
        0,
        UNREACHABLE_AFTER,
        s -> {
          s.world.clients.get(1).crash(true);
          s.cut(s.world.clients.get(0), s.node(0));
          assertKept(s, 15_000);
          s.node(0).stoppedUntil = s.clock.now + 17_000;
          assertKept(s, 25_000);
        });
  }

  @Test
  void aReplicaThatCatchesUpWithAnUnreachableMasterIsNotPromoted() {
    play(
        3,
        0,
        UNREACHABLE_AFTER,
        s -> {
          s.node(0).cut(s.node(1), s.clock.now + 15_000);
          s.node(0).cut(s.node(2), s.clock.now + 15_000);
          s.clock.run(5_000);
          s.world.clients.forEach(client -> s.cut(client, s.node(0)));
          assertKept(s, 15_000);
        });
  }

  @Test
  void aLinkToAnotherProcessIsNoSignOfLife() {
    play(
        3,
        0,
        0,
        s -> {
          s.world.clients.forEach(client -> s.cut(client, s.node(0)));
          s.node(0).data.save();
          s.crash(s.node(0));
          s.node(0).start(0);
          assertReplaced(s, DOWN_AFTER, DOWN_AFTER + 3_000);
        });
  }

  @ParameterizedTest
  @CsvSource({"0,false", "1,false", "0,true", "1,true"})
  void anUnreachableMasterIsReplacedAfterTheLeaseOfItsLastClient(int copies, boolean withLeader) {
    play(
        3,
        copies,
        UNREACHABLE_AFTER,
        s -> {
          SimClient leader = s.world.leaders().get(0);
          s.cut(s.node(0), s.node(1), s.node(2), withLeader ? s.world.clients.get(1) : leader);
          if (withLeader) {
            s.cut(leader, s.node(1), s.node(2));
          }
          assertReplaced(s, UNREACHABLE_AFTER - 250, withLeader ? 8_000 : 4_500);
        });
  }

  @Test
  void anUnreachableMasterIsKeptIfNoReplicaIsInSync() {
    play(
        3,
        0,
        UNREACHABLE_AFTER,
        s -> {
          s.cut(s.node(0), s.node(1), s.node(2));
          s.clock.run(5_000);
          s.node(0).isolate(s.clock.now + 20_000);
          assertKept(s, 25_000);
        });
  }

  @ParameterizedTest
  @CsvSource({"3000,1500", "3000,2600", "0,25000"})
  void aShorterPartitionCausesNoFailover(int unreachableAfter, int millis) {
    play(
        3,
        0,
        unreachableAfter,
        s -> {
          for (int i = 0; i < 3; i++) {
            s.node(0).isolate(s.clock.now + millis);
            assertKept(s, millis + 3_300);
          }
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBusyMasterKeepsDownAfter(boolean fillsQueue) {
    play(
        3,
        0,
        UNREACHABLE_AFTER,
        s -> {
          s.node(0).fillsQueue = fillsQueue;
          s.stop(s.node(0));
          assertReplaced(s, DOWN_AFTER, DOWN_AFTER + 2_000);
        });
  }

  private static void play(int nodes, int copies, int unreachableAfter, Consumer<Scene> script) {
    Scene.play(
        new Setup(nodes, copies, DOWN_AFTER, 1, 1, true, true, ""),
        s -> {
          s.world.unreachableAfter = unreachableAfter;
          s.startLeader();
          s.world.addClient(s.world.names(), true);
          s.clock.run(3_000);
          script.accept(s);
          if (!s.node(0).alive) {
            s.node(0).start(0);
          }
        });
  }

  private static void assertKept(Scene s, int millis) {
    s.clock.run(millis);
    assertThat(s.world.count(Tally.FAILOVERS)).isZero();
  }

  private static void assertReplaced(Scene s, long earliest, long latest) {
    long since = s.clock.now;
    while (s.world.master() == s.node(0) && s.clock.now <= since + latest) {
      s.clock.run(10);
    }
    assertThat(s.clock.now - since).isBetween(earliest, latest);
  }
}
