package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import org.junit.jupiter.api.Test;

/** Several commands of operators wait at a client that does not lead. */
class QueuedOrdersSimulationTest {
  @Test
  void aCommandWithoutAMajorityDoesNotCauseTheRefusalOfASettle() {
    Scene.play(
        3,
        s -> {
          SimClient client = s.startLeader();
          s.crash(s.node(1), s.node(2));
          s.await("it no longer leads", () -> !client.status.leads());
          s.world.writes.operatorChooses();

          client.feed(new ElectionInput.Operator(1, new Order.Pause(false)));
          client.feed(new ElectionInput.Operator(2, new Order.Pause(true)));
          client.feed(
              new ElectionInput.Operator(3, new Order.Settle(Setup.GROUP, s.node(0).address)));
          s.await("the first is answered", () -> !client.answers.isEmpty());
          assertThat(client.answers).as("those that need a majority").hasSize(2);
          s.await("all are answered", () -> client.answers.size() == 3);

          assertThat(client.answers)
              .hasExactlyElementsOfTypes(
                  OrderResult.Refused.class, OrderResult.Refused.class, OrderResult.Done.class);
          s.node(1).start(0);
          s.node(2).start(0);
        });
  }
}
