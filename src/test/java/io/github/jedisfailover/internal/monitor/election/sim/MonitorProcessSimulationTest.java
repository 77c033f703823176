package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A {@code monitor} process beside applications. */
class MonitorProcessSimulationTest {
  private static final int VACANCIES = 20;

  @ParameterizedTest(name = "the leader's connections are closed: {0}")
  @ValueSource(booleans = {true, false})
  void itNormallyWinsAVacantLead(boolean closes) {
    List<Boolean> won = new ArrayList<>();
    for (int seed = 1; seed <= VACANCIES; seed++) {
      Scene.play(
          new Setup(3, 0, Scene.DOWN_AFTER, 1, 1, true, true, ""),
          seed,
          s -> {
            SimClient leader = s.startLeader();
            SimClient monitor = startMonitor(s);
            List.of(1, 2, 3).forEach(any -> s.startClient());
            s.clock.run(s.clock.between(1_500, 2_500));

            leader.crash(closes);
            s.await("another client leads", () -> !s.world.leaders().isEmpty());

            won.add(monitor.status.leads());
          });
    }
    assertThat(won)
        .filteredOn(Boolean::booleanValue)
        .hasSizeGreaterThanOrEqualTo(VACANCIES * 7 / 10);
  }

  @ParameterizedTest(name = "they are monitor processes: {0}")
  @ValueSource(booleans = {true, false})
  void successorsThatCollideOnceReportNoObstacle(boolean monitors) {
    for (int seed = 1; seed <= VACANCIES; seed++) {
      Scene.play(
          new Setup(3, 0, Scene.DOWN_AFTER, 3, 1, true, true, ""),
          seed,
          s -> {
            SimClient leader = s.startLeader();
            for (int i = 0; i < 3; i++) {
              if (monitors) {
                startMonitor(s);
              } else {
                s.startClient();
              }
            }
            s.clock.run(s.clock.between(1_500, 2_500));

            leader.crash(false);
            s.await("a successor leads", () -> !s.world.leaders().isEmpty());
            s.clock.run(1_000);

            assertThat(s.story()).doesNotContain("no leader was elected");
          });
    }
  }

  @Test
  void itDeposesNoLeaderWhoseHeartbeatsAreLate() {
    Scene.play(
        3,
        s -> {
          SimClient leader = s.startLeader();
          startMonitor(s);
          for (int i = 0; i < 5; i++) {
            s.clock.run(1_000);
            leader.stoppedUntil = s.clock.now + 700;
            s.clock.run(700);
          }

          assertThat(s.term()).isEqualTo(1);
          assertThat(s.world.leaders()).containsExactly(leader);
        });
  }

  @Test
  void itBacksOffIfItNeverReceivesAHeartbeatAgain() {
    Scene.play(
        3,
        s -> {
          SimClient leader = s.startLeader();
          SimClient monitor = startMonitor(s);
          s.clock.run(1_000);
          s.cut(s.node(0), leader, monitor);
          s.cut(s.node(1), leader, monitor);
          s.cut(s.node(2), leader);
          s.clock.run(10_000);
          List<String> sent = new ArrayList<>();
          s.world.trap = (connection, command) -> sent.add(command);

          s.clock.run(10_000);

          assertThat(sent).filteredOn("CLIENT LIST ID"::equals).hasSizeBetween(2, 40);
        });
  }

  private static SimClient startMonitor(Scene s) {
    SimClient monitor = s.startClient();
    monitor.feed(new ElectionInput.Standalone());
    return monitor;
  }
}
