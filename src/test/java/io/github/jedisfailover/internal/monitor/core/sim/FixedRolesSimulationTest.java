package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.testsupport.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Voters watch servers that return to their configured roles at each start. The first master may
 * lack {@code masterauth}. After one or two failovers, all nodes restart. The recorded master
 * starts first, because voters do not wait for a master that is down.
 */
@Tag("random")
class FixedRolesSimulationTest {
  private static final long LIMIT_MILLIS = 60_000;

  @Test
  void aRestartOfAllNodesKeepsTheWritesSinceAFailover() {
    Seeds.simulation(30, 200).runInParallel(FixedRolesSimulationTest::run);
  }

  private static void run(long seed) {
    Story story = new Story();
    SimWorld world = new SimWorld(seed, Departures.ALL, story);
    try {
      play(new Stage(world, new Accidents(world), world.random));
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + "\n" + story, e);
    }
  }

  private static void play(Stage stage) {
    stage.install(7, stage.between(0, 3) == 0 ? SimDisk.Kind.AOF : SimDisk.Kind.RDB);
    for (SimRedis node : stage.w.nodes.values()) {
      node.hasFile = false;
      node.copyMillis = 5_000;
    }
    stage.w.faults = false;
    stage.pass(6_000, 7_000);
    if (stage.between(0, 2) > 0) {
      stage.w.tell("%s lacks masterauth", stage.master());
      stage.master().copying.degrade(false, Long.MAX_VALUE);
    }
    for (int i = stage.between(1, stage.w.nodes.size() - 1); i > 0; i--) {
      SimRedis old = stage.master();
      stage.accidents.end(old, true);
      awaitMaster(stage);
      stage.start(old);
      stage.pass(20_000, 22_000);
    }
    DataSet saved = stage.master().data.copy();
    restartAll(stage);
    SimRedis next = awaitMaster(stage);
    stage.w.invariants.check(saved.in(next.data) == saved.writes, next + " lacks saved writes");
  }

  private static void restartAll(Stage stage) {
    List<SimRedis> nodes = new ArrayList<>(stage.others(stage.master()));
    Collections.shuffle(nodes, stage.dice);
    nodes.add(0, stage.master());
    nodes.forEach(node -> stage.accidents.end(node, true));
    stage.pass(100, 4_000);
    for (SimRedis node : nodes) {
      stage.accidents.start(node, 0);
      stage.pass(500, 3_000);
    }
  }

  private static SimRedis awaitMaster(Stage stage) {
    SimWorld world = stage.w;
    SimMonitor voter = world.monitors.get(0);
    world.invariants.check(
        stage.await(() -> world.takingWritesOf(voter) != null, LIMIT_MILLIS), "clients still wait");
    return world.takingWritesOf(voter);
  }
}
