package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import org.junit.jupiter.api.Test;

class PauseSimulationTest {
  /** The latency decides whether the next leader first hears from the master or from a replica. */
  @Test
  void aMasterThatWasHeldForLongIsReplacedAfterResume() {
    for (int latency = 1; latency <= 20; latency++) {
      Scene.play(
          new Setup(3, 0, Scene.DOWN_AFTER, latency, 1, true, true, ""),
          PauseSimulationTest::restartFromOlderSnapshot);
    }
  }

  private static void restartFromOlderSnapshot(Scene s) {
    SimClient client = s.startLeader();
    s.clock.run(1_000);
    s.node(0).data.save();
    NodeData.Write later = s.node(0).data.write();
    order(s, client, true);

    s.crash(s.node(0));
    s.clock.run(1_000);
    s.node(0).start(0);
    s.clock.run(5 * Setup.FAILOVER_TIMEOUT);
    assertThat(client.hasWritableMaster()).isFalse();
    order(s, client, false);

    s.await("the client can write", client::hasWritableMaster);
    assertThat(client.master.data.has(later)).isTrue();
  }

  private static void order(Scene s, SimClient client, boolean paused) {
    client.answers.clear();
    client.feed(new ElectionInput.Operator(s.clock.now, new Order.Pause(paused)));
    s.await("it is answered", () -> !client.answers.isEmpty());
    s.await("it leads again", () -> client.status.leads());
    s.clock.run(500);
  }
}
