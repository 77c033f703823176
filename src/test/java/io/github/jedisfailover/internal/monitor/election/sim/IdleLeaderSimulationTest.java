package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader of a healthy group sleeps between its requests, and still notices a fault in time. */
@Tag("slow")
class IdleLeaderSimulationTest {
  private static final int SECONDS = 20;

  private static void play(
      Setup.Naming naming, int copies, int unreachableAfter, BiConsumer<Scene, SimClient> script) {
    Scene.play(
        new Setup(3, copies, 30_000, 1, 1, true, true, "", naming),
        s -> {
          s.world.unreachableAfter = unreachableAfter;
          SimClient leader = s.startLeader();
          s.clock.run(15_000);
          script.accept(s, leader);
        });
  }

  @ParameterizedTest
  @CsvSource({"NONE, 0, 0", "NONE, 0, 3000", "REPLICA_OF_NAME, 0, 3000", "WITHOUT_ROLE, 1, 3000"})
  void timersWakeTheLeaderOnlyAFewTimesPerSecond(
      Setup.Naming naming, int copies, int unreachableAfter) {
    play(
        naming,
        copies,
        unreachableAfter,
        (s, leader) -> {
          int before = leader.wakeUps;
          s.clock.run(SECONDS * 1_000);
          assertThat(leader.wakeUps - before).isLessThan(SECONDS * 20);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 150, 300, 450, 600, 750, 900})
  void sleepDoesNotDelayTheFailoverOfAHungMaster(int phase) {
    play(
        Setup.Naming.NONE,
        0,
        0,
        (s, leader) -> {
          s.clock.run(phase);
          s.stop(s.node(0));
          long stoppedAt = s.clock.now;
          s.clock.run(30_000);
          assertThat(leader.master).isSameAs(s.node(0));
          s.await("the failover", () -> leader.master != s.node(0) && leader.hasWritableMaster());
          assertThat(s.clock.now - stoppedAt).isLessThan(31_400);
        });
  }

  @Test
  void theLeaderStaysAwakeWhileTheMasterIsSilent() {
    play(
        Setup.Naming.NONE,
        0,
        0,
        (s, leader) -> {
          s.stop(s.node(0));
          s.clock.run(1_500);
          int before = leader.wakeUps;
          s.clock.run(1_000);
          assertThat(leader.wakeUps - before).isGreaterThan(35);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100, 200})
  void aShortDownAfterShortensTheSleep(int phase) {
    Scene.play(
        new Setup(3, 0, 200, 1, 1, true, true, ""),
        s -> {
          SimClient leader = s.startLeader();
          s.clock.run(15_000 + phase);
          s.stop(s.node(0));
          s.clock.run(300);
          assertThat(leader.master).isIn(s.node(1), s.node(2));
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100, 200, 300})
  void sleepDoesNotCountAsPartOfAPause(int phase) {
    play(
        Setup.Naming.NONE,
        0,
        0,
        (s, leader) -> {
          s.clock.run(phase);
          long term = s.term();
          leader.stoppedUntil = s.clock.now + 1_700;
          s.clock.run(5_000);
          assertThat(s.term()).isEqualTo(term);
        });
  }
}
