package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The new master fails after a switchover, while other replicas have not linked to it yet. With
 * five nodes, the failover is still waiting to reconfigure one of them.
 */
class NewMasterSimulationTest {
  private static final int DOWN_AFTER = 6_000;
  private static final int UNREACHABLE_AFTER = 3_000;
  private static final int HUNG_AFTER = 10_000;
  private static final int FAILOVER_TIMEOUT = 60_000;

  @ParameterizedTest(name = "{0} nodes, copies {1}, after {2} ms")
  @CsvSource({"3,0,300", "3,1,50", "3,1,300", "3,1,3000", "5,1,3000"})
  void itsCrashIsHandledAtOnce(int nodes, int copies, int delay) {
    play(nodes, copies, delay, 1_500, s -> s.crash(s.node(1)));
  }

  @ParameterizedTest(name = "{0} nodes, copies {1}, after {2} ms")
  @CsvSource({"3,0,300", "3,1,300", "3,1,3000", "5,1,3000"})
  void itsLostHostIsHandledAfterUnreachableAfter(int nodes, int copies, int delay) {
    play(nodes, copies, delay, UNREACHABLE_AFTER + 3_000, s -> s.node(1).isolate(Long.MAX_VALUE));
  }

  /** Without {@code hungAfter}, every new master has a second {@code downAfter}. */
  @ParameterizedTest(name = "{0} nodes, copies {1}, after {2} ms")
  @CsvSource({"3,0,300", "3,1,300", "3,1,3000", "5,1,3000"})
  void itsHangIsHandledAfterDownAfter(int nodes, int copies, int delay) {
    play(nodes, copies, delay, 2 * DOWN_AFTER + 1_500, s -> s.stop(s.node(1)));
  }

  @ParameterizedTest(name = "{0} nodes, copies {1}, after {2} ms")
  @CsvSource({"3,0,300", "3,1,50", "3,1,300", "3,1,3000", "5,1,3000"})
  void itsHangIsHandledAfterHungAfter(int nodes, int copies, int delay) {
    Setup setup = new Setup(nodes, copies, 30_000, 1, NodeData.AOF, true, true, "");
    play(setup, HUNG_AFTER, delay, HUNG_AFTER + 3_000, s -> s.stop(s.node(1)));
  }

  private static void play(int nodes, int copies, int delay, int limit, Consumer<Scene> fault) {
    Setup setup = new Setup(nodes, copies, DOWN_AFTER, 1, NodeData.AOF, true, true, "");
    play(setup, 0, delay, limit, fault);
  }

  private static void play(
      Setup setup, int hungAfter, int delay, int limit, Consumer<Scene> fault) {
    Scene.play(
        setup,
        s -> {
          s.world.hungAfter = hungAfter;
          s.world.unreachableAfter = UNREACHABLE_AFTER;
          s.world.failoverTimeout = FAILOVER_TIMEOUT;
          SimClient leader = s.startLeader();
          s.clock.run(3_000);
          SimNode next = s.node(1);
          for (SimNode slow : s.world.nodes.subList(2, setup.nodes())) {
            s.cut(slow, s.node(0), next);
          }
          s.clock.run(300);
          s.switchOver(leader, next);
          s.await("the switchover is committed", () -> s.world.master() == next);
          s.clock.run(delay);
          fault.accept(s);
          s.clock.run(limit);

          assertThat(s.world.master()).isSameAs(s.node(0));
          if (!next.alive) {
            next.start(0);
          }
        });
  }
}
