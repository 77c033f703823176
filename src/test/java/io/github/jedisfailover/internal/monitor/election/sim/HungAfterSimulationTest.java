package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code hungAfter} replaces, and what it leaves to {@code downAfter}. */
class HungAfterSimulationTest {
  private static final int DOWN_AFTER = 30_000;
  private static final int HUNG_AFTER = 10_000;

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aSilentMasterIsReplaced(int copies) {
    play(
        copies,
        (s, leader) -> {
          s.stop(s.node(0));
          assertReplaced(s, HUNG_AFTER, HUNG_AFTER + 2_000);
          assertThat(s.world.count(Tally.HUNG_MASTERS)).isOne();
        });
  }

  @Test
  void aNewLeaderContinuesTheCountAfterItHasWaitedForThreeSeconds() {
    play(
        0,
        (s, leader) -> {
          s.stop(s.node(0));
          s.clock.run(HUNG_AFTER - 1_000);
          leader.crash(true);
          assertReplaced(s, 3_000, 5_000);
        });
  }

  @Test
  void replicasThatHadLostTheirLinksWaitForDownAfter() {
    play(
        0,
        (s, leader) -> {
          s.cut(s.node(0), s.node(1), s.node(2));
          s.node(0).data.write();
          s.clock.run(15_000);
          s.stop(s.node(0));
          assertReplaced(s, DOWN_AFTER, DOWN_AFTER + 3_000);
        });
  }

  @Test
  void aMasterThatTheReplicasReachIsKept() {
    play(
        0,
        (s, leader) -> {
          s.cut(s.node(0), s.world.clients.toArray(Host[]::new));
          assertKept(s, DOWN_AFTER);
        });
  }

  @Test
  void aPauseOfAllClientsDoesNotCount() {
    play(
        0,
        (s, leader) -> {
          s.node(0).stoppedUntil = s.clock.now + HUNG_AFTER + 6_000;
          s.clock.run(1_500);
          s.world.clients.forEach(client -> client.stoppedUntil = s.clock.now + HUNG_AFTER + 1_000);
          assertKept(s, 2 * HUNG_AFTER);
        });
  }

  @Test
  void aStallOfAllNodesDoesNotCount() {
    play(
        0,
        (s, leader) -> {
          s.world.nodes.forEach(node -> node.stoppedUntil = s.clock.now + HUNG_AFTER + 2_000);
          s.node(0).stoppedUntil += 4_000;
          assertKept(s, 2 * HUNG_AFTER);
        });
  }

  @Test
  void aPauseOfFailoversLeavesTheMasterToDownAfter() {
    play(
        0,
        (s, leader) -> {
          leader.feed(new ElectionInput.Operator(1, new Order.Pause(true)));
          s.clock.run(5_000);
          s.stop(s.node(0));
          s.clock.run(2 * HUNG_AFTER);
          assertThat(s.world.records.committed.paused()).isTrue();
          assertThat(s.world.records.committed.suspect()).isFalse();
        });
  }

  /** A client that has not seen the failover cannot add the second {@code downAfter}. */
  @ParameterizedTest
  @CsvSource({"the same, 50000", "the follower, 50000", "a new client, 25000"})
  void aNewMasterKeepsItsPatience(String nextLeader, int stallMillis) {
    play(
        0,
        (s, leader) -> {
          s.stop(s.node(0));
          assertReplaced(s, HUNG_AFTER, HUNG_AFTER + 2_000);
          s.node(0).mend();
          s.world.master().stoppedUntil = s.clock.now + stallMillis;
          if (!"the same".equals(nextLeader)) {
            leader.crash(true);
          }
          if ("a new client".equals(nextLeader)) {
            s.world.clients.get(0).crash(true);
            s.startClient();
          }
          assertKept(s, stallMillis + 3_000);
          assertThat(s.world.leaders()).hasSize(1);
        });
  }

  @ParameterizedTest
  @CsvSource({"the same, 0", "the same, 1", "the follower, 1", "a new client, 1"})
  void aSwitchoverGivesNoPatience(String nextLeader, int copies) {
    play(
        copies,
        (s, leader) -> {
          s.switchOver(leader, s.node(1));
          s.await("the switchover is committed", () -> s.world.master() == s.node(1));
          s.clock.run(300);
          if (!"the same".equals(nextLeader)) {
            leader.crash(true);
          }
          if ("a new client".equals(nextLeader)) {
            s.world.clients.get(0).crash(true);
            s.startClient();
          }
          s.clock.run(5_000);
          s.stop(s.node(1));
          assertReplaced(s, HUNG_AFTER, HUNG_AFTER + 2_000);
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMasterIsNoLongerNewAfterDownAfterAlsoForTheNextLeader(boolean newClient) {
    play(
        0,
        (s, leader) -> {
          s.stop(s.node(0));
          assertReplaced(s, HUNG_AFTER, HUNG_AFTER + 2_000);
          s.node(0).mend();
          s.clock.run(DOWN_AFTER + 2_000);
          leader.crash(true);
          if (newClient) {
            s.world.clients.get(0).crash(true);
            s.startClient();
          }
          s.clock.run(5_000);
          s.stop(s.world.master());
          assertReplaced(s, HUNG_AFTER, HUNG_AFTER + 2_000);
        });
  }

  private static void play(int copies, BiConsumer<Scene, SimClient> script) {
    Scene.play(
        new Setup(3, copies, DOWN_AFTER, 1, 1, true, true, ""),
        s -> {
          s.world.hungAfter = HUNG_AFTER;
          SimClient leader = s.startLeader();
          s.world.addClient(s.world.names(), true);
          s.clock.run(3_000);
          script.accept(s, leader);
        });
  }

  private static void assertKept(Scene s, int millis) {
    long failovers = s.world.count(Tally.FAILOVERS);
    s.clock.run(millis);
    assertThat(s.world.count(Tally.FAILOVERS)).isEqualTo(failovers);
  }

  private static void assertReplaced(Scene s, long earliest, long latest) {
    SimNode master = s.world.master();
    long since = s.clock.now;
    while (s.world.master() == master && s.clock.now <= since + latest) {
      s.clock.run(10);
    }
    assertThat(s.clock.now - since).isBetween(earliest, latest);
  }
}
