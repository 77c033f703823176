package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * With {@code copies}, the master is detached and a replica is slow. The leader reinstates that
 * master.
 */
class ReinstatedMasterSimulationTest {
  /** A lease then lasts for 2 s, which is longer than the leader needs to notice the role. */
  private static final int DOWN_AFTER = 12_000;

  @Test
  void theFirstLeaderOfAGroupReinstatesItsFirstMaster() {
    Scene.play(
        3,
        1,
        s -> {
          SimClient leader = s.startLeader();
          s.clock.run(1_000);
          s.node(0).replication.follow(CoreAction.Detach.NOBODY);
          s.once("Detach", connection -> s.stop(s.node(2)));

          s.await("the client can write", leader::hasWritableMaster);

          assertThat(leader.master).isSameAs(s.node(0));
          assertThat(s.term()).isEqualTo(1);
          assertThat(s.node(2).isRunning()).isFalse();
        });
  }

  /** The restarted replicas may have lost the record of a later master. */
  @Test
  void aStrictLeaderDoesNotReinstateTheUnconfirmedMasterOfARecoveredRecord() {
    Scene.play(
        3,
        1,
        s -> {
          s.world.strict = true;
          SimClient first = s.startLeader();
          s.clock.run(1_000);
          first.crash(true);
          s.node(0).replication.follow(CoreAction.Detach.NOBODY);
          s.crash(s.node(1), s.node(2));
          s.node(1).start(0);
          s.node(2).start(0);
          SimClient leader = s.startClient();
          s.await("it leads", () -> leader.status.leads());
          s.clock.run(10_000);

          assertThat(s.world.nodes).noneMatch(SimNode::isMaster);
          s.world.writes.operatorChooses();
          leader.feed(
              new ElectionInput.Operator(1, new Order.Settle(Setup.GROUP, s.node(0).address)));
        });
  }

  /** The slow replica responds before a later leader sees the master's new role. */
  @ParameterizedTest(name = "the master is silent for {0} ms")
  @ValueSource(ints = {100, 500, 5_000})
  void noReplicaIsPromotedWhileAClientHasALeaseForThatMaster(int silence) {
    Scene.play(
        new Setup(3, 1, DOWN_AFTER, 1, 1, true, true, ""),
        s -> {
          s.startLeader().crash(true);
          SimClient leader = s.startLeader();
          SimClient fenced = s.world.addClient(s.world.names(), true);
          s.awaitHealth();
          s.clock.run(3_000);
          SimNode master = s.node(0);
          master.replication.follow(CoreAction.Detach.NOBODY);
          s.once("Detach", connection -> s.stop(s.node(2)));
          s.await("the master is promoted again", master::isMaster);
          s.cut(leader, master);
          s.node(2).mend();
          assertThat(fenced.leaseUntil).isGreaterThan(s.clock.now + 100);

          for (long end = s.clock.now + silence; s.clock.now < end; s.clock.run(1)) {
            boolean replaced = s.node(1).isMaster() || s.node(2).isMaster();
            boolean leased = fenced.master == master && fenced.leaseUntil > s.clock.now;
            assertThat(replaced && leased).as("a lease for a replaced master").isFalse();
          }

          assertThat(s.world.master() != master).as("replaced").isEqualTo(silence > 2_000);
        });
  }
}
