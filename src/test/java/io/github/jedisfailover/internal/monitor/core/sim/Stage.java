package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;

/**
 * The operations of a {@link Scene}. Each takes effect at once, and time advances only when the
 * script waits.
 */
final class Stage {
  final SimWorld w;
  final Accidents accidents;
  final Random dice;

  Stage(SimWorld world, Accidents accidents, Random dice) {
    this.w = world;
    this.accidents = accidents;
    this.dice = dice;
  }

  SimRedis master() {
    return accidents.master(w.nodes.get(w.nodeOrder.get(0)));
  }

  List<SimRedis> others(SimRedis than) {
    return w.nodeOrder.stream().map(w.nodes::get).filter(n -> n != than).toList();
  }

  /** Gives all nodes the same version and persistence, a configuration file and no sync delay. */
  void install(int version, SimDisk.Kind kind) {
    for (SimRedis n : w.nodes.values()) {
      n.version = version;
      n.copyMillis = between(300, 500);
      n.disk.kind = kind;
      n.hasFile = true;
    }
  }

  /** Returns a random number from {@code least} to {@code most}, inclusive. */
  int between(int least, int most) {
    return least + dice.nextInt(most - least + 1);
  }

  void pass(int least, int most) {
    w.runFor(between(least, most));
  }

  /** Advances time until the condition holds, for at most {@code longest} milliseconds. */
  boolean await(BooleanSupplier so, long longest) {
    long end = w.now + longest;
    while (!so.getAsBoolean() && w.now < end) {
      w.runFor(10);
    }
    return so.getAsBoolean();
  }

  void kill(SimRedis node) {
    accidents.end(node, false);
  }

  void start(SimRedis node) {
    accidents.start(node);
  }

  /** Kills the node and deletes its persisted data. */
  void killWithDisk(SimRedis node) {
    kill(node);
    w.tell("%s loses its disk", node);
    node.loseDisk();
  }

  void stopMonitors() {
    w.monitors.stream().filter(m -> m.alive).forEach(w::crash);
    w.tell("all monitors are stopped");
  }

  void startMonitors() {
    w.monitors.forEach(accidents::start);
  }

  /** Deletes the saved state of all monitors. */
  void forgetMonitors() {
    accidents.forgetMonitors();
  }

  /**
   * Checks a guarantee that Sentinel does not give. The check is skipped under Sentinel's policy.
   */
  void expect(boolean holds, String what) {
    boolean sentinel = w.monitors.stream().anyMatch(m -> !m.departures.equals(Departures.ALL));
    w.invariants.check(holds || sentinel, what);
  }
}
