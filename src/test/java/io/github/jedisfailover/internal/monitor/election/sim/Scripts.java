package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.sim.SimScript;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Blocks one or two nodes with scripts, and checks the kills and the failovers. */
final class Scripts {
  /** The time to notice that no client leads, and for the next survey or election. */
  private static final int REACTION_MILLIS = 5_000;

  private final ElectionWorld world;
  private final SimClock clock;
  private final ElectionFaults faults;

  Scripts(ElectionWorld world, ElectionFaults faults) {
    this.world = world;
    this.faults = faults;
    clock = world.clock;
  }

  /** Blocks nodes of a healthy group that has no other fault, except that clients may restart. */
  void play() {
    clock.run(2L * world.downAfter); // A new master would get more time.
    boolean paused = clock.oneIn(5);
    if (paused) {
      faults.orderPause(true);
      clock.run(REACTION_MILLIS);
    }
    SimNode master = world.master();
    long start = clock.now;
    List<SimNode> nodes = chooseNodes();
    nodes.forEach(node -> node.runScript(clock.oneIn(2), !clock.oneIn(3)));
    List<SimNode> killable = nodes.stream().filter(node -> node.script.killable()).toList();
    boolean hadMajority = hasMajorityWithout(nodes);
    world.count(Tally.SCRIPTS_WITHOUT_MAJORITY, hadMajority ? 0 : 1);

    boolean restarts = clock.oneIn(3);
    clock.run(clock.between(0, world.downAfter - 100));
    long watchedSince = restarts ? restartClients() : start;
    clock.run(start + world.downAfter - 50 - clock.now);
    world.check(
        nodes.stream().allMatch(node -> node.script != null),
        "SCRIPT: a script is killed before downAfter");

    // A leader that the first kill has made possible begins its own count for the other node.
    long firstBy = watchedSince + world.downAfter + REACTION_MILLIS;
    long lastBy = firstBy + world.downAfter + REACTION_MILLIS;
    if (!killable.isEmpty()) {
      await(firstBy, "a kill", () -> killable.stream().anyMatch(node -> node.script == null));
      await(lastBy, "all kills", () -> killable.stream().allMatch(node -> node.script == null));
    }
    List<SimNode> stuck = nodes.stream().filter(node -> node.script != null).toList();
    if (stuck.contains(master) && hasMajorityWithout(stuck) && !paused && mayPromote(stuck)) {
      await(lastBy, "a failover", () -> world.master() != master);
      world.count(Tally.SCRIPT_FAILOVERS, 1);
    } else if (!stuck.contains(master) || paused || !hasMajorityWithout(stuck)) {
      clock.run(world.downAfter + REACTION_MILLIS);
      world.check(world.master() == master, "SCRIPT: %s was replaced", master);
    }
    stuck.forEach(SimNode::endScript);
    new Ending(world, faults.crashed).awaitHealth();
  }

  /** With {@code copies}, a blocked replica may have the only copy of an acknowledged write. */
  private boolean mayPromote(List<SimNode> stuck) {
    return world.copies == 0 || stuck.size() - 1 < world.copies;
  }

  private boolean hasMajorityWithout(List<SimNode> blocked) {
    List<SimNode> members =
        world.records.committed.members().all().stream().map(world::node).toList();
    return 2 * members.stream().filter(node -> !blocked.contains(node)).count() > members.size();
  }

  private long restartClients() {
    for (SimClient client : List.copyOf(world.clients)) {
      client.crash(true);
      faults.startClient();
    }
    return clock.now;
  }

  private List<SimNode> chooseNodes() {
    List<SimNode> free = new ArrayList<>(world.installed());
    free.removeIf(node -> !node.isRunning());
    List<SimNode> chosen = new ArrayList<>();
    for (int i = clock.oneIn(3) ? 1 : 2; i > 0 && !free.isEmpty(); i--) {
      boolean master = free.contains(world.master()) && !clock.oneIn(3);
      SimNode node = master ? world.master() : clock.anyOf(free);
      free.remove(node);
      chosen.add(node);
    }
    return chosen;
  }

  /** Starts scripts among other faults. Only a kill or a crash ends one that has not written. */
  void inject() {
    for (SimNode node : chooseNodes()) {
      node.runScript(clock.oneIn(2), !clock.oneIn(3));
      SimScript script = node.script;
      if (!script.killable()) {
        clock.after(
            clock.between(world.downAfter / 2, 3 * world.downAfter),
            () -> {
              if (node.script == script) {
                node.endScript();
              }
            });
      }
    }
    clock.run(clock.between(0, 3 * world.downAfter / 2));
  }

  /** Follows the end of the other faults. */
  void awaitEnd() {
    await(
        clock.now + 3L * (world.downAfter + REACTION_MILLIS) + 15_000,
        "the end of all scripts",
        () -> world.installed().stream().allMatch(node -> node.script == null));
  }

  private void await(long deadline, String what, BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      world.check(clock.now < deadline, "SCRIPT: waited in vain for %s", what);
      clock.run(10);
    }
  }
}
