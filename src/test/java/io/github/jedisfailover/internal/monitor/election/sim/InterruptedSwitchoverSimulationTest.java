package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With {@code copies}, the promoted node fails during a switchover or just after it. */
@Tag("slow")
class InterruptedSwitchoverSimulationTest {
  @ParameterizedTest(name = "{0} nodes, copies {1}, the leader crashes too: {2}")
  @CsvSource({"3, 1, false", "3, 1, true", "5, 1, false", "5, 2, true"})
  void aNewMasterThatCrashesIsReplacedWithoutAnOperator(int nodes, int copies, boolean leaderToo) {
    for (int delay : new int[] {0, 5, 10, 15, 20, 30, 50, 100, 200}) {
      Scene.play(
          new Setup(nodes, copies, Scene.DOWN_AFTER, 3, 0, true, true, ""),
          s -> {
            SimClient leader = s.startLeader();
            SimClient other = s.startClient();
            s.awaitHealth();
            SimNode target = s.node(1);
            s.switchOver(leader, target);
            s.await("the former master steps down", () -> !s.node(0).isMaster());
            s.clock.run(delay);
            target.crash(true);
            if (leaderToo) {
              leader.crash(true);
            }
            s.clock.run(100);

            s.await("the crash after " + delay + " ms is handled", other::hasWritableMaster);
            target.start(0);
          });
    }
  }

  @ParameterizedTest(name = "the master continues after {0} ms")
  @ValueSource(ints = {10, 300, 1_000})
  void noNodeReplicatesFromTheRestartedProcess(int delay) {
    Scene.play(
        new Setup(5, 1, Scene.DOWN_AFTER, 1, 0, true, true, ""),
        s -> {
          SimNode target = s.node(1);
          s.switchOver(s.startLeader(), target);
          s.await("the target is promoted", target::isMaster);
          s.stop(s.node(0));
          s.clock.run(20);
          s.restart(target, "");
          target.replication.start(null, false); // It was started without --replicaof.
          s.clock.run(delay);
          s.node(0).mend();

          s.await(
              "the former master has its role again",
              () -> {
                assertThat(s.world.nodes)
                    .noneMatch(n -> target.address.equals(n.replication.master));
                return s.world.records.committed.group().configEpoch() > 1;
              });

          assertThat(s.world.master()).isSameAs(s.node(0));
        });
  }
}
