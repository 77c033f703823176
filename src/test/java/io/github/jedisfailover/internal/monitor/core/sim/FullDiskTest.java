package io.github.jedisfailover.internal.monitor.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.testsupport.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One voter cannot store its votes when the master crashes. */
@Tag("random")
class FullDiskTest {
  /** Some seeds begin with a split vote, in which every other voter is needed. */
  private static final Seeds SEEDS = Seeds.simulation(50, 200);

  @Test
  void theOtherVotersFailOverWithoutDelay() {
    SEEDS.run(
        seed -> {
          SimWorld world = new SimWorld(seed);
          world.faults = false;
          world.runFor(6_000);
          world.monitors.get((int) (seed % world.monitors.size())).diskFull = true;
          world.nodes.get(world.nodeOrder.get(0)).alive = false;
          world.runFor(3_000);
          assertThat(world.invariants.promotions).isOne();
        });
  }
}
