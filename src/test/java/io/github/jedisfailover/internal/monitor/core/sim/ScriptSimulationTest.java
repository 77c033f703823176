package io.github.jedisfailover.internal.monitor.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.testsupport.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scripts block one or two of the nodes that voters watch. */
class ScriptSimulationTest {
  private static final Seeds SEEDS = Seeds.simulation(30, 500);

  /** The time for the next ping and the kill. */
  private static final int KILL_MILLIS = 1_500;

  /** A split vote delays a failover by twice its timeout. */
  private static final int FAILOVER_MILLIS = 20_000;

  @Test
  @Tag("random")
  void killsAScriptAfterDownAfterAndReplacesOnlyAMasterWhoseScriptHasWritten() {
    AtomicLong promotions = new AtomicLong();
    SEEDS
        .runInParallel(seed -> promotions.addAndGet(blockHealthyGroup(seed)))
        .checkFrom(25, seeds -> assertThat(promotions.get()).isGreaterThan(seeds / 20));
  }

  private static long blockHealthyGroup(long seed) {
    SimWorld world = new SimWorld(seed);
    world.faults = false;
    world.runFor(8_000);
    SimRedis master = world.nodes.get(world.nodeOrder.get(0));
    List<SimRedis> blocked = block(world, world.random);

    world.runFor(world.settings.downAfterMillis() - 50);
    assertThat(blocked).as("before downAfter").allMatch(node -> node.script != null);
    world.runFor(KILL_MILLIS);
    if (world.invariants.promotions > 0) {
      // As in Sentinel, a change of the master begins a new count for each node.
      world.runFor(world.settings.downAfterMillis() + KILL_MILLIS);
    }
    assertThat(blocked).allMatch(node -> node.script == null || !node.script.killable());

    world.runFor(FAILOVER_MILLIS);
    boolean replaced =
        master.script != null && world.nodes.values().stream().anyMatch(n -> n.script == null);
    assertThat(world.monitors)
        .as("the master is %s", replaced ? "replaced" : "kept")
        .allMatch(monitor -> master.address.equals(monitor.master()) != replaced);
    blocked.forEach(node -> node.script = null);
    awaitRecovery(world);
    return world.invariants.promotions;
  }

  @Test
  @Tag("random")
  void staysSafeWithScriptsAmongOtherFaultsAndKillsThemAll() {
    AtomicLong kills = new AtomicLong();
    SEEDS
        .runInParallel(seed -> kills.addAndGet(blockAmongFaults(seed)))
        .checkFrom(25, seeds -> assertThat(kills.get()).isGreaterThan(seeds));
  }

  private static long blockAmongFaults(long seed) {
    SimWorld world = new SimWorld(seed);
    world.runFor(6_000);
    Random dice = new Random(world.random.nextLong());
    for (int i = 0; i < 8; i++) {
      if (dice.nextBoolean()) {
        block(world, dice).forEach(node -> endIfUnkillable(world, node, dice.nextInt(10_000)));
        world.runFor(dice.nextInt(2_000));
      }
      Faults.one(world, dice);
      world.runFor(500 + dice.nextInt(5_000));
    }
    Goals.heal(world);
    awaitRecovery(world);
    return world.killedScripts;
  }

  private static void endIfUnkillable(SimWorld world, SimRedis node, int millis) {
    SimScript script = node.script;
    if (!script.killable()) {
      world.at(millis, () -> node.script = node.script == script ? null : node.script);
    }
  }

  private static List<SimRedis> block(SimWorld world, Random dice) {
    List<SimRedis> free = new ArrayList<>(world.nodeOrder.stream().map(world.nodes::get).toList());
    free.removeIf(node -> !node.alive || node.script != null || node.frozen(world.now));
    if (dice.nextBoolean()) {
      Collections.shuffle(free, dice); // Otherwise the first master is among the chosen nodes.
    }
    List<SimRedis> chosen = free.subList(0, Math.min(free.size(), 1 + dice.nextInt(2)));
    for (SimRedis node : chosen) {
      node.script = new SimScript(world.now, dice.nextBoolean(), dice.nextInt(3) > 0);
      node.frozenUntil = world.now + world.settings.downAfterMillis() / 6;
    }
    return chosen;
  }

  private static void awaitRecovery(SimWorld world) {
    long limit = world.now + 150_000;
    while (!world.allAgreeOnAReachableMaster()
        || world.nodes.values().stream().anyMatch(node -> node.script != null)) {
      assertThat(world.now).as(() -> "no recovery" + Goals.describe(world)).isLessThan(limit);
      world.runFor(1_000);
    }
  }
}
