package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose rewrite has failed counts as unsaved until a later attempt succeeds. */
@Tag("slow")
class RewriteRetrySimulationTest {
  private static final int MINUTE = 60_000;

  @ParameterizedTest
  @ValueSource(strings = {"", SimConfigFile.ALLOWS})
  void aFailedRewriteIsRetriedOnceAMinute(String words) {
    RestartScene.play(
        3,
        0,
        world -> world.nodes.forEach(node -> node.declare(words)),
        s -> {
          s.third.file.failsUntil = Long.MAX_VALUE;
          s.restart(s.third);
          s.clock.run(10_000);
          assertThat(isMarkedSaved(s.third)).isFalse();
          long failures = s.world.count(Tally.FAILED_REWRITES);

          s.clock.run(2 * MINUTE);
          assertThat(s.world.count(Tally.FAILED_REWRITES) - failures).isEqualTo(2);

          s.third.file.failsUntil = 0;
          s.clock.run(MINUTE);
          assertThat(isMarkedSaved(s.third)).isTrue();
        });
  }

  @Test
  void aRewriteThatFailsForTheCommandLineIsRetriedByTheNextLeader() {
    RestartScene.play(
        0,
        s -> {
          orderAndExit(s, new Order.Pause(true));
          s.third.file.failsUntil = Long.MAX_VALUE;

          orderAndExit(s, new Order.Pause(false));
          assertThat(isMarkedSaved(s.third)).isFalse();

          s.third.file.failsUntil = 0;
          s.clock.run(MINUTE);
          assertThat(isMarkedSaved(s.third)).isTrue();
          assertThat(Register.parse(s.third.file.setting).record().paused()).isFalse();
        });
  }

  /** A former leader returns after its successor has seen a rewrite fail. */
  @ParameterizedTest
  @ValueSource(strings = {"", SimConfigFile.ALLOWS})
  void anEarlierSuccessDoesNotMarkAFailingNodeAsSaved(String words) {
    RestartScene.play(
        3,
        0,
        world -> world.nodes.forEach(node -> node.declare(words)),
        s -> {
          SimClient former = s.client;
          s.addClient();
          s.clock.run(2_000);
          s.third.file.failsUntil = Long.MAX_VALUE;
          s.client.feed(new ElectionInput.Operator(s.clock.now, new Order.Pause(true)));
          s.scene.await("it is answered", () -> !s.client.answers.isEmpty());
          s.scene.await("the mark is withdrawn", () -> !isMarkedSaved(s.third));
          assertThat(former.status.leads()).isFalse();
          s.client.crash(true);

          for (int millis = 0; millis < 10_000; millis++) {
            s.clock.run(1);
            assertThat(isMarkedSaved(s.third)).isFalse();
          }
          assertThat(former.status.leads()).isTrue();
          s.third.file.failsUntil = 0;
          former.feed(new ElectionInput.Operator(s.clock.now, new Order.Pause(false)));
        });
  }

  private static void orderAndExit(RestartScene s, Order order) {
    s.client.feed(new ElectionInput.Operator(s.clock.now, order));
    s.scene.await("it is answered", () -> !s.client.answers.isEmpty());
    s.replaceClient();
    s.scene.await("the next client leads", () -> s.client.status.leads());
    s.clock.run(2_000);
  }

  private static boolean isMarkedSaved(SimNode node) {
    return Register.parse(node.setting).isMarkedSaved();
  }
}
