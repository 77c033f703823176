package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.testsupport.Seeds;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * With voters and {@code copies}, the master crashes while the former one rejoins. {@link
 * SimCopies} checks every promotion for lost writes.
 */
@Tag("random")
class CopiesRejoiningSimulationTest {

  @Test
  void aCaughtUpReplicaIsPromotedWhileTheFormerMasterWaits() {
    play(
        stage -> {
          SimRedis former = stage.master();
          SimRedis master = replaceMaster(stage, 20_000);
          stage.pass(2_500, 5_000);
          stage.kill(master);
          boolean replaced = stage.await(() -> hasOtherMaster(stage.w, master), 10_000);
          stage.w.invariants.check(replaced && !former.master(), "no replica is promoted");
        });
  }

  /** The former master may be the only replica that acknowledges writes, and may lose them. */
  @Test
  void noWriteIsLostAroundTheEndOfTheSynchronization() {
    play(
        stage -> {
          SimWorld w = stage.w;
          SimRedis former = stage.master();
          SimRedis master = replaceMaster(stage, stage.between(300, 2_500));
          stage.pass(0, 1_500);
          stage.others(master).stream()
              .filter(other -> other != former)
              .forEach(other -> other.copying.degrade(true, w.now + 60_000));
          SimMonitor unaware = w.monitors.get(stage.dice.nextInt(w.monitors.size()));
          w.cut(unaware.address, former.address, stage.between(1, 3_000));
          stage.await(() -> former.copying.up, stage.between(0, 4_000));
          stage.pass(0, 300);
          if (stage.dice.nextBoolean()) {
            master.copyMillis = 20_000;
            stage.killWithDisk(former);
            stage.start(former);
            stage.pass(0, 3_000);
          }
          stage.kill(master);
          w.runFor(10_000);
        });
  }

  /** Returns the new master, as soon as the former one has been attached to it. */
  private static SimRedis replaceMaster(Stage stage, int syncMillis) {
    SimWorld w = stage.w;
    SimRedis former = stage.master();
    w.nodes.values().forEach(node -> node.copyMillis = syncMillis);
    stage.killWithDisk(former);
    w.invariants.check(stage.await(() -> hasOtherMaster(w, former), 10_000), "no failover");
    stage.pass(1_000, 2_000);
    SimRedis master = stage.master();
    stage.start(former);
    boolean attached = stage.await(() -> master.address.equals(former.masterAddress), 15_000);
    w.invariants.check(attached, "the former master is not attached");
    return master;
  }

  private static boolean hasOtherMaster(SimWorld w, SimRedis failed) {
    return w.monitors.stream().map(w::takingWritesOf).anyMatch(n -> n != null && n != failed);
  }

  private static void play(Consumer<Stage> script) {
    Seeds.simulation(20, 100).run(seed -> play(seed, script));
  }

  private static void play(long seed, Consumer<Stage> script) {
    Story story = new Story();
    SimWorld w = SimWorld.counting(seed, 1, story);
    try {
      SimInstallation.of(w);
      w.nodes.values().forEach(SimRedis::startsAsNobodysReplica);
      w.faults = false;
      w.runFor(6_000);
      script.accept(new Stage(w, new Accidents(w), w.random));
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(e.getMessage() + "\n" + story, e);
    }
  }
}
