package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A step of a client throws whenever that client leads. */
class FailingLeaderSimulationTest {
  private static final Setup SETUP = new Setup(3, 0, Scene.DOWN_AFTER, 1, 1, true, true, "");

  @Test
  void aHealthyClientTakesOverWhenItStarts() {
    play(
        s -> {
          SimClient broken = s.startClient();
          broken.failsAsLeader = true;
          s.clock.run(10_000);
          assertThat(broken.failedSteps).isBetween(2, 6);

          SimClient healthy = s.startClient();
          s.await("the healthy client leads", () -> healthy.status.leads());
          s.crash(s.node(0));
          s.await("the master is replaced", healthy::hasWritableMaster);
          s.node(0).start(0);
        });
  }

  @Test
  void aClientThatIsAloneLeadsSoonAfterItsErrorsEnd() {
    play(
        s -> {
          SimClient client = s.startClient();
          client.failsAsLeader = true;
          s.clock.run(120_000);

          client.failsAsLeader = false;
          s.clock.run(4_500);

          assertThat(client.status.leads()).isTrue();
        });
  }

  @Test
  void aSingleErrorDoesNotDelayTheNextLead() {
    play(
        s -> {
          SimClient client = s.startClient();
          client.failsAsLeader = true;
          s.await("a step fails", () -> client.failedSteps > 0);

          client.failsAsLeader = false;
          s.clock.run(2_000);

          assertThat(client.status.leads()).isTrue();
        });
  }

  private static void play(Consumer<Scene> script) {
    LongStream.rangeClosed(1, 10).forEach(seed -> Scene.play(SETUP, seed, script));
  }
}
