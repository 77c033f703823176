package io.github.jedisfailover.internal.monitor.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** One voter cannot store its votes when the master dies. */
class FullDiskTest {
  /** Among so many some begin with a split vote, in which every other voter is needed. */
  private static final int SEEDS = 200;

  @Test
  void holdsUpNobody() {
    for (long seed = 1; seed <= SEEDS; seed++) {
      SimWorld world = new SimWorld(seed);
      world.faults = false;
      world.runFor(6_000);
      world.monitors.get((int) (seed % world.monitors.size())).diskFull = true;
      world.nodes.get(world.nodeOrder.get(0)).alive = false;
      world.runFor(3_000);
      assertThat(world.invariants.promotions).as("seed %d", seed).isOne();
    }
  }
}
