package io.github.jedisfailover.internal.monitor.election.sim;

import java.util.List;

/** Stalls the master of a healthy group with {@code hungAfter}, and checks the failovers. */
final class Hangs {
  /** The time for the next ping, the replicas' reconnection and the promotion. */
  private static final int FAILOVER_MILLIS = 3_000;

  private final ElectionWorld world;
  private final SimClock clock;
  private final ElectionFaults faults;

  Hangs(ElectionWorld world, ElectionFaults faults) {
    this.world = world;
    this.faults = faults;
    clock = world.clock;
  }

  void play() {
    if (clock.oneIn(3)) {
      assertKept(clock.between(world.hungAfter / 2, world.hungAfter - 100));
      return;
    }
    clock.run(world.records.committed.group().configEpoch() > 0 ? world.downAfter : 2_000);
    SimNode hung = world.master();
    world.log("%s hangs", hung);
    hung.stoppedUntil = clock.now + world.hungAfter + FAILOVER_MILLIS;
    while (world.master() == hung) {
      world.check(clock.now < hung.stoppedUntil, "HANG: %s is not replaced", hung);
      clock.run(10);
    }
    hung.mend();
    clock.run(clock.between(0, 1_000));
    assertKept(world.hungAfter + FAILOVER_MILLIS);
  }

  private void assertKept(int millis) {
    SimNode master = world.master();
    world.log("%s stalls for %d ms", master, millis);
    master.stoppedUntil = clock.now + millis;
    if (!clock.oneIn(3)) {
      clock.after(clock.between(0, clock.oneIn(2) ? 200 : millis), this::replaceLeader);
    }
    clock.run(millis + 1_000);
    world.check(world.master() == master, "HANG: a stall of %d ms has replaced %s", millis, master);
  }

  private void replaceLeader() {
    for (SimClient leader : List.copyOf(world.leaders())) {
      leader.crash(clock.oneIn(2));
      faults.startClient();
    }
  }
}
