package io.github.jedisfailover.internal.monitor.election.sim;

import java.util.List;

/** One seed: a group starts, suffers faults, and must work again once they have ended. */
final class ElectionRun {
  /** A member is dropped after a minute. */
  private static final int LONG_ABSENCE_MILLIS = 62_000;

  final ElectionWorld world;

  private final SimClock clock;
  private final ElectionFaults faults;

  /**
   * @param story receives the events, unless it is {@code null}
   */
  ElectionRun(long seed, StringBuilder story) {
    clock = new SimClock(seed);
    world = new ElectionWorld(clock, Setup.random(clock), story);
    faults = new ElectionFaults(world);
  }

  void play() {
    for (int i = clock.anyOf(List.of(1, 2, 2, 3)); i > 0; i--) {
      faults.startClient();
    }
    if (!clock.oneIn(5)) {
      new Ending(world, faults.crashed).awaitHealth();
      if (clock.oneIn(100)) {
        loseMemberForLong();
      }
    }
    faults.begin();
    for (int i = clock.between(2, 7); i > 0; i--) {
      faults.rewriteSome();
      faults.injectOne();
      clock.run(clock.between(0, clock.oneIn(2) ? 150 : 3 * world.setup.downAfter() / 2));
    }
    faults.end();
    new Ending(world, faults.crashed).awaitHealthOrOperator();
    world.count(Tally.SIMULATED_MILLIS, clock.now);
  }

  private void loseMemberForLong() {
    SimNode node = clock.anyOf(world.nodes);
    faults.rewriteSome();
    faults.crash(node, true);
    clock.run(LONG_ABSENCE_MILLIS - clock.between(0, 2_000));
    clock.after(clock.between(0, 4_000), () -> faults.start(node));
  }
}
