package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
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

  /** The address of a container becomes silent when its process exits. */
  @ParameterizedTest
  @CsvSource({"0, false", "0, true", "1, false", "1, true"})
  void anExitedMasterIsReplacedSoonAfterResume(int copies, boolean vanishes) {
    Scene.play(
        withLongDownAfter(copies),
        s -> {
          SimClient client = s.startLeader();
          order(s, client, true);
          NodeData.Write last = s.node(0).data.write();
          s.clock.run(1_000);
          s.crash(s.node(0));
          s.clock.run(5_000);
          client.crash(true);
          SimClient next = s.startClient();
          if (vanishes) {
            s.cut(s.node(0), next, s.node(1), s.node(2));
          }
          s.await("a client leads that has not seen the exit", () -> next.status.leads());

          order(s, next, false);

          s.await("the client can write", next::hasWritableMaster);
          assertThat(next.master.data.has(last)).isTrue();
          s.node(0).start(0);
        });
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "0, 2", "1, 1"})
  void aManualPromotionJustBeforeTheDetachmentTakesEffect(int copies, int chosen) {
    Scene.play(
        withLongDownAfter(copies),
        s -> {
          SimClient client = s.startLeader();
          order(s, client, true);
          s.clock.run(1_000);
          s.once("Follow", any -> s.node(chosen).replication.follow(null));

          s.crash(s.node(0));

          s.await(
              "the client can write",
              () -> client.master == s.node(chosen) && client.hasWritableMaster());
          assertThat(s.world.records.committed.paused()).isTrue();
          s.node(0).start(0);
          order(s, client, false);
        });
  }

  /** A group without {@code copies} would continue with this master. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void writesContinueWithoutALossOnceTheMasterReturnsWithItsData(boolean withoutRole) {
    Scene.play(
        new Setup(3, 1, 30_000, 1, NodeData.AOF, true, true, "")
            .with(withoutRole ? Setup.Naming.WITHOUT_ROLE : Setup.Naming.NONE),
        s -> {
          SimClient client = s.startLeader();
          order(s, client, true);
          NodeData.Write last = s.node(0).data.write();
          s.clock.run(3_000);
          s.crash(s.node(0));
          s.clock.run(5_000);
          assertThat(s.node(1).isMaster() || s.node(2).isMaster()).isFalse();

          s.node(0).start(0);

          s.await("the client can write", client::hasWritableMaster);
          assertThat(client.master.data.has(last)).isTrue();
          assertThat(s.world.records.committed.paused()).isTrue();
          order(s, client, false);
        });
  }

  /** A failover would choose by acknowledgements, and so promote a replica. */
  @Test
  void withStrictAMovedMasterIsNotReplacedDuringAPause() {
    Scene.play(
        new Setup(
            3,
            1,
            Scene.DOWN_AFTER,
            1,
            NodeData.SNAPSHOT,
            true,
            true,
            "",
            Setup.Naming.WITHOUT_ROLE),
        s -> {
          s.world.strict = true;
          SimClient client = s.startLeader();
          s.clock.run(3_000);
          order(s, client, true);
          s.node(0).data.save();
          s.crash(s.node(0));
          new Moves(s.world).move(s.node(0), s.world.addVacancy()).start(0);
          client.crash(true);
          SimClient next = s.startClient();

          s.clock.run(15_000);

          assertThat(s.node(1).isMaster() || s.node(2).isMaster()).isFalse();
          order(s, next, false);
        });
  }

  private static Setup withLongDownAfter(int copies) {
    return new Setup(3, copies, 30_000, 1, 1, true, true, "");
  }

  private static void order(Scene s, SimClient client, boolean paused) {
    client.answers.clear();
    client.feed(new ElectionInput.Operator(s.clock.now, new Order.Pause(paused)));
    s.await("it is answered", () -> !client.answers.isEmpty());
    s.await("it leads again", () -> client.status.leads());
    s.clock.run(500);
  }
}
