package io.github.jedisfailover.internal.monitor.election.sim;

import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The master fails while the former one waits for its first synchronization. A partition between
 * the two stands for the delay of a full synchronization.
 */
final class Rejoining {
  private static final int STEP_LIMIT_MILLIS = 15_000;

  /** Each node is queried once a second while it does not replicate. */
  private static final int OBSERVED_MILLIS = 1_200;

  private final ElectionWorld world;
  private final SimClock clock;
  private final ElectionFaults faults;

  Rejoining(ElectionWorld world, ElectionFaults faults) {
    this.world = world;
    this.faults = faults;
    clock = world.clock;
  }

  /** Plays one random variant in a healthy group with {@code copies}. */
  void play() {
    SimNode former = world.master();
    if (!replaceMaster(clock.oneIn(2))) {
      return;
    }
    SimNode master = world.master();
    switch (clock.random.nextInt(6)) {
      case 0 -> clock.run(clock.between(0, 100));
      case 1 -> {
        former.mend();
        clock.run(clock.between(0, 600));
      }
      case 2 -> acknowledgeAloneAndRestart(former);
      case 3 -> replaceClients();
      default -> {
        failOverWithoutOperator(former);
        return;
      }
    }
    faults.crash(master, true);
    clock.run(clock.between(0, 3_000));
  }

  /**
   * Replaces the master, and lets it return as a replica that cannot synchronize.
   *
   * @param restarts whether it crashes and restarts, instead of being paused
   * @return whether it has been attached to the new master
   */
  boolean replaceMaster(boolean restarts) {
    clock.run(OBSERVED_MILLIS);
    SimNode former = world.master();
    world.log("%s fails, and will rejoin slowly", former);
    if (restarts) {
      faults.crash(former, true);
    } else {
      former.stoppedUntil = clock.now + STEP_LIMIT_MILLIS;
    }
    if (!await(() -> world.master() != former)) {
      return false;
    }
    SimNode master = world.master();
    // A write that the new master lacks rules out a partial resynchronization.
    former.data.write();
    former.mend();
    former.cut(master, clock.now + 4 * STEP_LIMIT_MILLIS);
    faults.start(former);
    return await(() -> isWaiting(former, master));
  }

  private boolean isWaiting(SimNode former, SimNode master) {
    return world.master() == master
        && former.replication.master != null
        && world.node(former.replication.master) == master;
  }

  /** The master crashes once the other replicas have caught up, and one of them must replace it. */
  void failOverWithoutOperator(SimNode former) {
    clock.run(2 * OBSERVED_MILLIS);
    SimNode master = world.master();
    if (isWaiting(former, master) && world.guaranteed && faults.crash(master, true)) {
      world.check(
          await(() -> world.master() != master) || !world.guaranteed,
          "LIVE: %s is not replaced, although %s has acknowledged nothing",
          master,
          former);
      world.check(world.master() != former, "WRITES: %s is promoted without data", former);
    }
  }

  /** The former master acknowledges writes that no other replica has, and loses them. */
  void acknowledgeAloneAndRestart(SimNode former) {
    SimNode master = world.master();
    former.mend();
    List<SimNode> others =
        world.installed().stream().filter(node -> node != master && node != former).toList();
    clock.run(OBSERVED_MILLIS);
    others.forEach(other -> master.cut(other, clock.now + 4 * STEP_LIMIT_MILLIS));
    await(() -> former.replication.up);
    clock.run(clock.between(100, 300));
    former.cut(master, clock.now + 4 * STEP_LIMIT_MILLIS);
    faults.crash(former, true);
    faults.start(former);
    clock.run(clock.between(0, 2 * OBSERVED_MILLIS));
  }

  /** The next leader has not seen the attachment. */
  void replaceClients() {
    for (SimClient client : List.copyOf(world.clients)) {
      client.crash(true);
      faults.startClient();
    }
    clock.run(clock.between(0, 3 * OBSERVED_MILLIS));
  }

  private boolean await(BooleanSupplier condition) {
    long end = clock.now + STEP_LIMIT_MILLIS;
    while (!condition.getAsBoolean() && clock.now < end) {
      clock.run(10);
    }
    return condition.getAsBoolean();
  }
}
