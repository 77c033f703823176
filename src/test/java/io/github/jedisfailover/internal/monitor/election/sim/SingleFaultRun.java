package io.github.jedisfailover.internal.monitor.election.sim;

import java.util.List;
import java.util.stream.Stream;

/**
 * Runs one seed with the default settings, in which the group recovers from each fault before the
 * next one. It must neither lose an acknowledged write nor need an operator.
 */
final class SingleFaultRun implements RandomRun {
  /** The leader learns within this time which replicas have caught up. */
  private static final int CALM_MILLIS = 3_000;

  private final ElectionWorld world;
  private final SimClock clock;
  private final ElectionFaults faults;

  SingleFaultRun(long seed, StringBuilder story) {
    clock = new SimClock(seed);
    Setup setup = Setup.random(clock).withCopies(1);
    world =
        new ElectionWorld(clock, setup.with(clock.anyOf(List.of(Setup.Naming.values()))), story);
    world.hasDefaultCopies = true;
    world.keepsRoles = setup.sinceSeven() && clock.oneIn(2);
    if (world.keepsRoles) {
      // Without this default of Redis 7.0, the leader can be too late for a restarted master.
      world.nodes.forEach(node -> node.replication.syncDelayMillis = Replication.SYNC_DELAY_MILLIS);
    }
    faults = new ElectionFaults(world);
  }

  @Override
  public ElectionWorld world() {
    return world;
  }

  @Override
  public void playFaults() {
    for (int i = clock.between(1, 3); i > 0; i--) {
      world.addClient(world.names(), false);
    }
    recover();
    for (int i = clock.between(1, 3); i > 0; i--) {
      world.rough = clock.oneIn(2);
      clock.run(clock.between(0, 500));
      int millis =
          clock.oneIn(4) ? clock.between(1, 30) : clock.between(30, 3 * world.downAfter + 3_000);
      inject(clock.oneIn(3) ? clock.anyOf(world.installed()) : world.master(), millis);
      clock.run(millis);
      world.rough = false;
      recover();
    }
    world.count(Tally.SIMULATED_MILLIS, clock.now);
  }

  private void inject(SimNode node, int millis) {
    long until = clock.now + millis;
    switch (clock.random.nextInt(8)) {
      case 0, 1, 2 -> restart(node, millis);
      case 3 -> {
        world.log("%s is stopped for %d ms", node, millis);
        node.stoppedUntil = until;
      }
      case 4, 5 -> separate(List.of(node, clock.anyOf(world.clients)), until);
      case 6 -> separate(List.of(node), until);
      default -> {
        world.log("%s is cut off from the other nodes for %d ms", node, millis);
        world.nodes.stream().filter(other -> other != node).forEach(n -> cut(node, n, until));
      }
    }
  }

  private void restart(SimNode node, int millis) {
    boolean powerCut = clock.oneIn(4);
    faults.kill(node, !powerCut);
    node.isolate(powerCut ? clock.now + millis : 0);
    if (clock.oneIn(3)) {
      world.log("%s loses its disk", node);
      node.data.loseDisk();
    }
    clock.after(millis, () -> faults.start(node));
  }

  private void separate(List<Host> side, long until) {
    world.log("%s are separated from the rest until %d", side, until);
    Stream.<Host>concat(world.nodes.stream(), world.clients.stream())
        .filter(other -> !side.contains(other))
        .forEach(other -> side.forEach(one -> cut(one, other, until)));
  }

  private static void cut(Host one, Host other, long until) {
    one.cut(other, until);
    other.cut(one, until);
  }

  private void recover() {
    Ending ending = new Ending(world, faults.crashed);
    ending.awaitHealth();
    clock.run(CALM_MILLIS);
    ending.awaitHealth();
    ending.awaitAcknowledgements();
  }
}
