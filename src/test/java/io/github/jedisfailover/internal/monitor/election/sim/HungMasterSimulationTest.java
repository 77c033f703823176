package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader changes while the master does not answer it. */
@Tag("slow")
class HungMasterSimulationTest {
  private static final int DOWN_AFTER = 30_000;
  private static final Setup SETUP = new Setup(3, 0, DOWN_AFTER, 1, 1, true, true, "");

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRollingRestartDoesNotDelayTheFailover(boolean closesConnections) {
    Scene.play(
        SETUP,
        s -> {
          SimClient leader = s.startLeader();
          long since = hang(s);
          for (int i = 0; i < 3; i++) {
            SimClient next = s.startClient();
            s.clock.run(7_000);
            leader.crash(closesConnections);
            s.await("the next client leads", () -> s.world.leaders().contains(next));
            leader = next;
          }
          assertReplacedOnTime(s, since);
        });
  }

  @Test
  void aFollowersSwitchoverDoesNotDelayTheFailover() {
    Scene.play(
        SETUP,
        s -> {
          s.startLeader();
          SimClient follower = s.startClient();
          s.awaitHealth();
          long since = hang(s);
          s.clock.run(20_000);
          s.switchOver(follower, s.node(1));
          assertReplacedOnTime(s, since);
        });
  }

  @Test
  void aCommandLineThatHasHeardNoHeartbeatDoesNotDelayTheFailover() {
    Scene.play(
        SETUP,
        s -> {
          s.startLeader();
          long since = hang(s);
          s.clock.run(20_000);
          SimClient commandLine = s.startClient();
          s.switchOver(commandLine, s.node(1));
          s.clock.run(4_000);
          assertThat(s.world.leaders()).containsExactly(commandLine);
          commandLine.crash(true);
          assertReplacedOnTime(s, since);
        });
  }

  @Test
  void anEarlierHangDoesNotCount() {
    Scene.play(
        SETUP,
        s -> {
          SimClient leader = s.startLeader();
          s.startClient();
          hang(s);
          s.clock.run(20_000);
          s.node(0).mend();
          s.clock.run(3_000);
          long since = hang(s);
          s.clock.run(5_000);
          leader.crash(true);
          assertReplacedOnTime(s, since);
        });
  }

  @Test
  void timeWithoutALeaderDoesNotCount() {
    Scene.play(
        SETUP,
        s -> {
          SimClient client = s.startLeader();
          s.cut(client, s.node(0));
          s.clock.run(2_000);
          s.cut(client, s.node(1), s.node(2));
          s.clock.run(25_000);
          client.mend();
          s.world.nodes.forEach(Host::mend);
          assertReplacedOnTime(s, hang(s));
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {2_000, 3_000})
  void aShortHangAfterAPartitionCausesNoFailover(int downAfter) {
    Scene.play(
        new Setup(3, 0, downAfter, 1, 1, true, true, ""),
        s -> {
          SimClient client = s.startLeader();
          s.cut(client, s.node(0));
          s.clock.run(1_300);
          s.cut(client, s.node(1), s.node(2));
          s.clock.run(5_000);
          client.mend();
          s.world.nodes.forEach(Host::mend);
          hang(s);
          s.clock.run(downAfter * 85 / 100);
          s.node(0).mend();
          s.clock.run(5_000);
          assertThat(s.world.master()).isSameAs(s.node(0));
        });
  }

  @Test
  void aReplyToAClientThatDoesNotLeadEndsTheCount() {
    Scene.play(
        SETUP,
        s -> {
          SimClient leader = s.startLeader();
          s.startClient();
          s.awaitHealth();
          s.cut(leader, s.node(0));
          s.clock.run(20_000);
          leader.crash(true);
          s.once("CLIENT LIST TYPE", any -> hang(s)); // The survey has ended.
          assertReplacedOnTime(s, s.clock.now);
        });
  }

  /** Each suspicion ends with a reconnection of the replicas, which can be expensive. */
  @Test
  void theTimeStartsAgainOnceAReplicaHasReachedTheMaster() {
    Scene.play(
        SETUP,
        s -> {
          SimClient leader = s.startLeader();
          SimClient follower = s.startClient();
          s.awaitHealth();
          s.cut(s.node(0), leader, follower);
          s.clock.run(DOWN_AFTER);
          s.await("the leader yields", () -> s.world.leaders().contains(follower));
          for (int waited = 0; waited < DOWN_AFTER / 2; waited += 100) {
            s.clock.run(100);
            assertThat(s.world.records.committed.suspect()).isFalse();
          }
        });
  }

  private static long hang(Scene s) {
    s.stop(s.node(0));
    return s.clock.now;
  }

  private static void assertReplacedOnTime(Scene s, long since) {
    while (s.world.master() == s.node(0) && s.clock.now < since + 3 * DOWN_AFTER) {
      s.clock.run(100);
    }
    assertThat(s.clock.now - since).isBetween((long) DOWN_AFTER, DOWN_AFTER + 3_000L);
  }
}
