package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Crashes that the leader does not see as an exit, with the default {@code downAfter}. */
@Tag("slow")
class OrdinaryCrashSimulationTest {
  private static final int DOWN_AFTER = 30_000;
  private static final int UNREACHABLE_AFTER = 3_000;
  private static final int LEASE = 2_000;

  @ParameterizedTest
  @CsvSource({"0,0", "1,0", "0,3000", "1,3000"})
  void aMasterWhoseChildKeepsItsSocketsIsReplacedAfterTheLeases(int copies, int unreachableAfter) {
    play(
        copies,
        unreachableAfter,
        s -> {
          s.node(0).leaveSocketsToChild(45_000);
          s.crash(s.node(0));
          assertReplaced(s, LEASE, 6_000);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 1_500, 2_000, 2_500, 3_000, 4_000})
  void anEmptyProcessBesideTheChildDoesNotOverwriteTheReplicas(int restartsAfter) {
    play(
        0,
        UNREACHABLE_AFTER,
        s -> {
          NodeData.Write write = s.node(0).data.write();
          s.clock.run(100);
          s.node(0).leaveSocketsToChild(45_000);
          s.crash(s.node(0));
          s.node(0).data.loseDisk();
          s.clock.run(restartsAfter);
          s.node(0).start(0);
          assertReplaced(s, 0, 3_000);
          assertThat(s.world.master().data.has(write)).isTrue();
        });
  }

  @Test
  void aBusyMasterIsKeptAfterItsReadinessProbeHasFailed() {
    play(
        0,
        0,
        s -> {
          s.node(0).stoppedUntil = s.clock.now + 20_000;
          s.clock.run(4_000);
          s.node(0).refusesUntil = s.clock.now + 18_000;
          assertKept(s, 20_000);
        });
  }

  @Test
  void aMasterThatRestartsUnseenIsReplacedWhileItLoads() {
    play(
        0,
        0,
        s -> {
          s.crash(s.node(0));
          s.node(0).start(15_000);
          assertReplaced(s, 0, 500);
        });
  }

  @Test
  void aLoadingMasterIsReplacedAfterTheLeasesIfNoCloseWasSeen() {
    play(
        0,
        0,
        s -> {
          s.world.clients.forEach(client -> s.reportNoRoute(client, s.node(0)));
          s.crash(s.node(0));
          s.node(0).start(15_000);
          assertReplaced(s, LEASE, LEASE + 1_500);
        });
  }

  @Test
  void aLoadingMasterIsAwaitedIfNoReplicaIsInSync() {
    play(
        0,
        0,
        s -> {
          s.cut(s.node(0), s.node(1), s.node(2));
          s.clock.run(5_000);
          s.crash(s.node(0));
          s.node(0).start(15_000);
          assertKept(s, 20_000);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aLeaderThatStartsAfterTheLossOfTheHostAppliesUnreachableAfter(int copies) {
    play(
        copies,
        UNREACHABLE_AFTER,
        s -> {
          List.copyOf(s.world.clients).forEach(client -> client.crash(false));
          s.node(0).isolate(s.clock.now + 60_000);
          s.clock.run(1_000);
          s.startClient();
          s.await("a leader is elected", () -> !s.world.leaders().isEmpty());
          assertReplaced(s, UNREACHABLE_AFTER - 250, 6_000);
        });
  }

  @Test
  void aLeaderThatStartsDuringASlowCommandKeepsTheMaster() {
    play(
        0,
        UNREACHABLE_AFTER,
        s -> {
          List.copyOf(s.world.clients).forEach(client -> client.crash(true));
          s.node(0).stoppedUntil = s.clock.now + 20_000;
          s.startClient();
          assertKept(s, 25_000);
        });
  }

  @Test
  void aLeaderThatHasNeverReachedTheMasterKeepsDownAfterOnceAReplicaHas() {
    play(
        0,
        UNREACHABLE_AFTER,
        s -> {
          List.copyOf(s.world.clients).forEach(client -> client.crash(true));
          s.cut(s.startClient(), s.node(0));
          assertKept(s, 15_000);
          s.node(0).stoppedUntil = s.clock.now + 10_000;
          assertKept(s, 15_000);
        });
  }

  @ParameterizedTest
  @CsvSource({"0,false", "0,true", "1,false", "1,true"})
  void aStallOfTenSecondsCausesNoFailover(int copies, boolean fillsQueue) {
    play(
        copies,
        UNREACHABLE_AFTER,
        s -> {
          s.once("DropMasterLink", any -> s.world.check(false, "a replica's link is closed"));
          s.node(0).fillsQueue = fillsQueue;
          s.node(0).stoppedUntil = s.clock.now + 10_000;
          assertKept(s, 15_000);
        });
  }

  private static void play(int copies, int unreachableAfter, Consumer<Scene> script) {
    Scene.play(
        new Setup(3, copies, DOWN_AFTER, 1, NodeData.AOF, true, true, ""),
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
