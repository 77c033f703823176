package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Counts what the leader sends while clients wait for a crashed master's replacement. */
class CrashFailoverWorkTest {
  @Test
  void oneHeartbeatPrecedesThePromotion() {
    Scene.play(
        3,
        s -> {
          s.startLeader();
          SimClient follower = s.startClient();
          s.awaitHealth();
          List<String> sent = new ArrayList<>();
          s.world.trap =
              (connection, command) -> {
                if (connection.node == s.node(1)) {
                  sent.add(command);
                }
              };
          s.await("a periodic heartbeat is sent", () -> sent.contains("PUBLISH"));
          sent.clear();

          s.node(0).crash(true);
          s.await("the promotion is committed", () -> s.world.count(Tally.FAILOVERS) == 1);

          assertThat(sent).containsOnlyOnce("PUBLISH");
          s.await("the follower has switched", () -> follower.master == s.world.master());
          s.node(0).start(0);
        });
  }

  @Test
  void aFollowerThatStillSawTheExitingLeaderChecksAgainSoon() {
    Scene.play(
        3,
        s -> {
          SimClient leader = s.startLeader();
          s.startClient();
          s.awaitHealth();
          s.stop(leader); // The connections of a killed JVM stay open while its memory is released.
          s.node(0).crash(true);
          s.clock.run(30);
          leader.crash(true);
          s.clock.run(200);
          assertThat(s.term()).isEqualTo(2);
          s.await("the master is replaced", () -> s.world.master() != s.node(0));
          s.node(0).start(0);
        });
  }
}
