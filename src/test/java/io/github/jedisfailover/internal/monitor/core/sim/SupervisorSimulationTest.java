package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.testsupport.Seeds;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A supervisor restarts a killed master at once. It can return at any step of the failover, and
 * each voter can see it at a different step. {@code -Dsimulation.first=SEED -Dsimulation.seeds=1}
 * replays a failure.
 */
@Tag("random")
class SupervisorSimulationTest {

  @Test
  void writesResumeBeforeTheTimeoutAndEveryVoterReportsTheCause() {
    Seeds.simulation(100, 500).runInParallel(SupervisorSimulationTest::run);
  }

  static void run(long seed) {
    Story story = new Story();
    SimWorld w =
        seed % 4 == 0
            ? SimWorld.counting(seed, 1, story)
            : new SimWorld(seed, Departures.ALL, story);
    try {
      play(w);
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + "\n" + story, e);
    }
  }

  private static void play(SimWorld w) {
    Stage stage = new Stage(w, new Accidents(w), w.random);
    stage.install(7, SimInstallation.kind(w.random));
    w.faults = false;
    stage.pass(6_000, 7_000);
    w.slowest = stage.between(2, 25);
    w.ordersCross = true;
    if (w.random.nextInt(4) == 0) {
      w.crash(w.monitors.get(2));
    }
    List<SimMonitor> living = w.monitors.stream().filter(m -> m.alive).toList();
    SimRedis old = stage.master();
    stage.kill(old);
    if (w.random.nextBoolean()) {
      old.forgetMaster(); // It starts as a master, also with copies.
    }
    stage.pass(1, 20 + 10 * w.slowest);
    stage.start(old);
    if (w.random.nextInt(3) == 0) {
      detachThePromotedNode(stage, old);
    }
    w.runFor(w.settings.failoverTimeoutMillis() - 100);
    for (int i = 0; i < 20; i++) {
      SimRedis master = w.takingWritesOf(w.monitors.get(0));
      for (SimMonitor m : living) {
        w.invariants.check(master != null && master == w.takingWritesOf(m), "clients still wait");
        w.invariants.check(master == old || !m.replacedFor.isEmpty(), "told as a switchover");
      }
      w.runFor(100);
    }
  }

  /** Applies the delayed command of a voter that has seen the former master restart. */
  private static void detachThePromotedNode(Stage stage, SimRedis old) {
    stage.await(() -> stage.others(old).stream().anyMatch(SimRedis::master), 1_000);
    stage.pass(0, 100);
    for (SimRedis node : stage.others(old)) {
      if (node.master()) {
        stage.w.tell("a late order sets %s aside", node);
        node.follow(Goals.NOBODY, SimRedis.Order.MONITOR, stage.w.now);
      }
    }
  }
}
