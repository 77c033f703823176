package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A script moves the master of a healthy group repeatedly, and retries only {@code INPROG}. */
@Tag("slow")
class RepeatedSwitchoverSimulationTest {
  static Stream<Arguments> latenciesAndCopies() {
    return IntStream.rangeClosed(1, 20)
        .boxed()
        .flatMap(latency -> Stream.of(Arguments.of(latency, 0), Arguments.of(latency, 1)));
  }

  @ParameterizedTest
  @MethodSource("latenciesAndCopies")
  void noHealthyReplicaIsReportedAsUnsuitable(int latency, int copies) {
    Scene.play(
        new Setup(3, copies, Scene.DOWN_AFTER, latency, 1, true, true, ""),
        s -> {
          SimClient client = s.startLeader();
          for (int index : new int[] {1, 2, 0, 1, 0, 1, 0}) {
            SimNode target = s.node(index);
            assertThat(switchOver(s, client, target)).isInstanceOf(OrderResult.Done.class);
            assertThat(client.master).isSameAs(target);
          }
        });
  }

  @Test
  void theFormerMasterReplicatesAsSoonAsTheOtherReplicaWithCopies() {
    Scene.play(
        3,
        1,
        s -> {
          switchOver(s, s.startLeader(), s.node(1));
          s.await(
              "the other replica connects", () -> s.node(2).replication.isConnectedTo(s.node(1)));
          assertThat(s.node(0).replication.master).isEqualTo(s.node(1).address);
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
