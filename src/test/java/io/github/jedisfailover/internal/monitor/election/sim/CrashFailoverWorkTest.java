package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts what the leader sends while clients wait for a crashed master's replacement. */
class CrashFailoverWorkTest {
  @ParameterizedTest(name = "{0} ms after a heartbeat")
  @ValueSource(ints = {5, 60, 120, 180, 240})
  void twentyClientsNeedOneHeartbeatAndNoSurvey(int millis) {
    Scene.play(
        3,
        s -> {
          s.startLeader();
          List<SimClient> followers = Stream.generate(s::startClient).limit(19).toList();
          s.awaitHealth();
          s.clock.run(2_000);
          List<String> sent = new ArrayList<>();
          s.world.trap = (connection, command) -> sent.add(command);
          s.await("a periodic heartbeat is sent", () -> sent.contains("PUBLISH"));
          s.clock.run(millis);
          sent.clear();

          s.node(0).crash(true);
          s.await(
              "all have switched", () -> followers.stream().noneMatch(c -> c.master == s.node(0)));
          s.await(
              "the other replica follows",
              () -> s.node(1).replication.up || s.node(2).replication.up);

          assertThat(sent).containsOnlyOnce("PUBLISH").doesNotContain("CLIENT LIST ID");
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
