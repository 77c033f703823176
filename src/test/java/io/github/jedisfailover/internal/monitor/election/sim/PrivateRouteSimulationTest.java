package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Clients reach the nodes through forwarded ports. {@link RouteCheck} watches the record. */
class PrivateRouteSimulationTest {
  @Test
  void anotherClientCountsAMemberThatHasJustJoinedThroughAForwardedPort() {
    Scene.play(
        3,
        s -> {
          s.world.tunnels = Tunnels.PUBLISHED_PORTS;
          SimClient founder = s.startLeader();
          SimNode added = s.world.addNode(null);
          added.start(0);
          founder.configure(s.world.names());
          s.await("it is a member", () -> added.hasValidRegister() && s.members().contains(added));
          s.stop(founder);
          s.crash(s.node(2));
          s.world.tunnels = Tunnels.NONE;
          SimClient inside = s.startClient();
          s.await("the other client leads", () -> inside.status.leads());
          s.node(2).start(0);
        });
  }

  @Test
  void aRestartedNodeOnTheLeadersHostKeepsItsAddress() {
    Scene.play(
        3,
        1,
        s -> {
          SimClient first = s.startLeader();
          s.stop(first);
          s.clock.run(3_000);
          s.world.tunnels = new Tunnels(7_000, true, true);
          SimClient local = s.startClient();
          s.await("the local client leads", () -> local.status.leads());
          s.clock.run(1_000);
          s.crash(s.node(0));
          s.await("a replica is promoted", () -> s.world.master() != s.node(0));
          s.clock.run(500);
          s.node(0).start(0);
          s.await("it replicates again", () -> s.node(0).replication.up);
          assertThat(s.world.routes.recordedRoutes()).isEmpty();
        });
  }

  /** The leader cannot tell which replica the master lists until it reaches that replica again. */
  @Test
  void aFailoverWithCopiesCountsAReplicaWithTwoAddressesOnce() {
    Scene.play(
        3,
        1,
        s -> {
          s.world.tunnels = new Tunnels(7_000, true, false);
          SimClient first = s.startLeader();
          s.stop(first);
          s.clock.run(3_000);
          SimClient second = s.startClient();
          s.cut(second, s.node(1));
          s.await("the second client leads", () -> second.status.leads());
          s.clock.run(1_000);
          List.of(second, s.node(1)).forEach(Host::mend);
          s.clock.run(3_000);
          s.crash(s.node(0));
          s.await("a replica is promoted", () -> s.world.master() != s.node(0));
          s.node(0).start(0);
        });
  }
}
