package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.testsupport.Seeds;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * After several restarts, voters with {@code copies} resume once all nodes answer. {@link
 * SimCopies} checks every promotion for lost writes.
 */
@Tag("random")
class RestartsWithCopiesSimulationTest {
  private static final int LIMIT_MILLIS = 20_000;

  /** Only an append-only file has all acknowledged writes. */
  @ParameterizedTest
  @EnumSource(SimDisk.Kind.class)
  void writesResumeAfterARestartOfAllNodes(SimDisk.Kind kind) {
    play(
        kind,
        false,
        stage -> {
          stage.w.copies.acceptsLosses = kind != SimDisk.Kind.AOF;
          restartAll(stage);
          stage.expect(acknowledgesWrites(stage), "writes do not resume");
        });
  }

  @Test
  void anotherVoterTakesOverFromALeaderThatCannotReachARestartedNode() {
    play(
        SimDisk.Kind.AOF,
        false,
        stage -> {
          SimWorld w = stage.w;
          SimMonitor isolated = w.monitors.get(stage.dice.nextInt(w.monitors.size()));
          w.cut(isolated.address, stage.others(stage.master()).get(0).address, 60_000);
          restartAll(stage);
          stage.expect(acknowledgesWrites(stage), "writes do not resume");
        });
  }

  @Test
  void strictVotersWaitAfterARestartOfAllNodes() {
    play(
        SimDisk.Kind.AOF,
        true,
        stage -> {
          restartAll(stage);
          stage.expect(!acknowledgesWrites(stage), "writes resume without an operator");
        });
  }

  @Test
  void theMastersFileHasTheWritesThatTheSurvivorHasMissed() {
    play(
        SimDisk.Kind.AOF,
        false,
        stage -> {
          SimRedis master = stage.master();
          List<SimRedis> replicas = stage.others(master);
          SimRedis last = replicas.get(replicas.size() - 1);
          replicas.stream()
              .filter(survivor -> survivor != last)
              .forEach(survivor -> stage.w.cut(master.address, survivor.address, 3_000));
          stage.pass(2_000, 2_500);
          stage.kill(master);
          stage.kill(last);
          stage.pass(0, 2_000);
          stage.start(master);
          stage.expect(!acknowledgesWrites(stage), "writes resume without the missing replica");
          stage.start(last);
          stage.expect(acknowledgesWrites(stage), "writes do not resume");
        });
  }

  @Test
  void aRestartedReplicaThatAwaitsItsSynchronizationBlocksNoFailover() {
    play(
        SimDisk.Kind.AOF,
        false,
        stage -> {
          SimRedis master = stage.master();
          SimRedis restarted = stage.others(master).get(0);
          master.copyMillis = 20_000;
          restarted.copyMillis = 20_000;
          stage.killWithDisk(restarted);
          stage.start(restarted);
          stage.await(() -> master.address.equals(restarted.masterAddress), LIMIT_MILLIS);
          stage.pass(1_500, 3_000);
          stage.kill(master);
          stage.expect(
              stage.await(() -> stage.others(master).stream().anyMatch(SimRedis::master), 10_000),
              "no replica is promoted");
        });
  }

  private static void restartAll(Stage stage) {
    stage.w.nodes.values().forEach(stage::kill);
    for (SimRedis node : stage.w.nodes.values()) {
      stage.pass(0, 1_000);
      stage.start(node);
    }
  }

  private static boolean acknowledgesWrites(Stage stage) {
    SimCopies copies = stage.w.copies;
    stage.w.runFor(100);
    long before = copies.confirmations;
    return stage.await(() -> copies.confirmations > before, LIMIT_MILLIS);
  }

  private static void play(SimDisk.Kind kind, boolean strict, Consumer<Stage> script) {
    Seeds.simulation(5, 30).runInParallel(seed -> play(seed, kind, strict, script));
  }

  private static void play(long seed, SimDisk.Kind kind, boolean strict, Consumer<Stage> script) {
    Story story = new Story();
    SimWorld w =
        SimWorld.counting(
            seed, 1, story, (any, usual) -> usual.with(MasterOption.STRICT, strict ? 1 : 0));
    try {
      Stage stage = new Stage(w, new Accidents(w), w.random);
      stage.install(7, kind);
      w.nodes.values().forEach(SimRedis::startsAsNobodysReplica);
      w.faults = false;
      w.runFor(6_000);
      script.accept(stage);
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(e.getMessage() + "\n" + story, e);
    }
  }
}
