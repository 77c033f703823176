package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With {@code copies}, the promoted node restarts while the master is slow to step down. */
class InterruptedSwitchoverSimulationTest {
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
