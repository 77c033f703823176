package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import java.util.List;

/** Crashes of the master that the leader does not see as an exit. */
final class OrdinaryCrashes {
  private final ElectionWorld world;
  private final SimClock clock;
  private final ElectionFaults faults;

  OrdinaryCrashes(ElectionWorld world, ElectionFaults faults) {
    this.world = world;
    this.faults = faults;
    clock = world.clock;
  }

  void injectOne() {
    SimNode master = world.master();
    if (!master.alive || master.removed || !world.records.tolerates(master)) {
      return;
    }
    switch (clock.random.nextInt(3)) {
      case 0 -> crashDuringSave(master);
      case 1 -> restartAndLoad(master);
      default -> loseHostWithAllClients(master);
    }
  }

  private void crashDuringSave(SimNode master) {
    master.leaveSocketsToChild(clock.between(100, 12_000));
    faults.kill(master, true);
    clock.after(clock.between(1, 8_000), () -> faults.start(master));
  }

  private void restartAndLoad(SimNode master) {
    for (SimClient leader : clock.oneIn(2) ? world.leaders() : List.<SimClient>of()) {
      leader.stoppedUntil = Math.max(leader.stoppedUntil, clock.now + 300);
    }
    faults.kill(master, !clock.oneIn(4));
    master.start(clock.between(100, 5_000));
  }

  private void loseHostWithAllClients(SimNode master) {
    int millis = clock.between(2_000, 10_000);
    List.copyOf(world.clients).forEach(client -> client.crash(false));
    faults.kill(master, false);
    master.isolate(clock.now + millis);
    clock.after(millis, () -> faults.start(master));
    faults.startClient();
  }

  /** Whether the last master's disk has all writes, and the nodes' files name that master. */
  static boolean survivesRestartOfAll(Setup setup) {
    return setup.copies() > 0 && setup.diskKind() == NodeData.AOF && setup.hasFiles();
  }

  /**
   * Restarts all nodes of a group with {@code whenUncertain: promote}, one replica earlier than the
   * others. No further fault may follow, because that setting gives up the guarantee for them.
   */
  void restartAll() {
    world.clients.forEach(client -> client.configure(world.names()));
    new Ending(world, faults.crashed).awaitHealth();
    clock.run(2_000);
    SimNode master = world.master();
    faults.kill(clock.anyOf(world.installed().stream().filter(n -> n != master).toList()), true);
    clock.run(clock.between(0, 3_000));
    NodeData.Write last = master.data.write();
    world.installed().stream().filter(n -> n.alive).forEach(n -> faults.kill(n, true));
    for (SimNode node : world.installed()) {
      clock.run(clock.between(0, 500));
      faults.start(node);
    }
    new Ending(world, faults.crashed).awaitHealth();
    world.check(
        world.master().data.has(last),
        "WRITES: %s lacks a write on the last master's disk",
        world.master());
  }
}
