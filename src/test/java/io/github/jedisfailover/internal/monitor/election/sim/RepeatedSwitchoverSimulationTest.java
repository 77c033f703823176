package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A script moves the master of a healthy group repeatedly, and retries only {@code INPROG}. */
class RepeatedSwitchoverSimulationTest {
  static IntStream latencies() {
    return IntStream.rangeClosed(1, 20);
  }

  @ParameterizedTest
  @MethodSource("latencies")
  void noHealthyReplicaIsReportedAsUnsuitable(int latency) {
    Scene.play(
        new Setup(3, 0, Scene.DOWN_AFTER, latency, 1, true, true, ""),
        s -> {
          SimClient client = s.startLeader();
          for (int round = 1; round <= 6; round++) {
            SimNode target = s.node(round % 3);
            assertThat(switchOver(s, client, target)).isInstanceOf(OrderResult.Done.class);
            assertThat(client.master).isSameAs(target);
          }
        });
  }

  private static OrderResult switchOver(Scene s, SimClient client, SimNode target) {
    long deadline = s.clock.now + 10_000;
    OrderResult answer;
    do {
      s.switchOver(client, target);
      s.await("the command is answered", () -> !client.answers.isEmpty());
      answer = client.answers.remove();
      s.clock.run(1);
    } while (answer.toString().contains("INPROG") && s.clock.now < deadline);
    return answer;
  }
}
