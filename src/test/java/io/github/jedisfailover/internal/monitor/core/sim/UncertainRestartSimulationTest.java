package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.testsupport.Seeds;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * All nodes restart in a group with {@code copies} and {@code whenUncertain: promote}. The last
 * master's append-only file has all acknowledged writes, so {@link SimCopies} must find none lost.
 */
@Tag("random")
class UncertainRestartSimulationTest {
  private static final int LIMIT_MILLIS = 30_000;

  @Test
  void votersKeepTheLastMastersWrites() {
    Seeds.simulation(20, 100).runInParallel(seed -> play(seed));
  }

  /** In this run, a vote for one renewal of the epoch makes it the voter's turn for the next. */
  @Test
  void votersDoNotUndoEachOthersRenewals() {
    play(140);
  }

  private static void play(long seed) {
    Story story = new Story();
    SimWorld w =
        SimWorld.counting(
            seed, 1, story, (any, usual) -> usual.with(MasterOption.PROMOTE_UNCERTAIN, 1));
    try {
      restartAll(new Stage(w, new Accidents(w), w.random));
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(e.getMessage() + "\n" + story, e);
    }
  }

  private static void restartAll(Stage stage) {
    SimWorld w = stage.w;
    stage.install(7, SimDisk.Kind.AOF);
    w.nodes.values().forEach(SimRedis::startsAsNobodysReplica);
    w.faults = false;
    w.runFor(6_000);
    SimRedis master = stage.master();
    List<SimRedis> replicas = stage.others(master);
    stage.kill(replicas.get(stage.dice.nextInt(replicas.size())));
    stage.pass(500, 3_000);
    w.nodes.values().forEach(stage::kill);
    stage.pass(0, 500);
    stage.accidents.start(master, stage.dice.nextBoolean() ? 0 : stage.between(1, 1_500));
    replicas.forEach(stage::start);
    awaitAcknowledgements(stage);

    stage.await(() -> stage.others(stage.master()).stream().allMatch(n -> n.copying.up), 10_000);
    w.runFor(3_000);
    stage.kill(stage.master());
    awaitAcknowledgements(stage);
  }

  private static void awaitAcknowledgements(Stage stage) {
    SimCopies copies = stage.w.copies;
    long before = copies.confirmations;
    stage.expect(
        stage.await(() -> copies.confirmations > before, LIMIT_MILLIS), "writes do not resume");
  }
}
