package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;

/** Runs one seed. It starts a group, injects faults and checks that the group recovers. */
final class ElectionRun implements RandomRun {
  /** A member is dropped after a minute. */
  private static final int LONG_ABSENCE_MILLIS = 62_000;

  /** A third of the runs have {@code unreachableAfter}, and a longer {@code downAfter}. */
  private static final int UNREACHABLE_AFTER = 3_000;

  /** Four of 13 runs have {@code hungAfter}, and a {@code downAfter} that is twice as long. */
  private static final int HUNG_AFTER = 6_000;

  /**
   * The steps of a slow client take up to this part of a lease. With steps as long as the lease, it
   * could never obtain one.
   */
  private static final List<Integer> SLOW_STEPS_PER_LEASE = List.of(4, 8, 20);

  private final ElectionWorld world;

  private final SimClock clock;
  private final boolean recreatesAll;
  private final boolean hasJobs;
  private final boolean hasPauses;
  private final ElectionFaults faults;
  private boolean hasScripts;

  /**
   * @param story receives the events, unless it is {@code null}
   */
  ElectionRun(long seed, boolean names, StringBuilder story) {
    clock = new SimClock(seed);
    Setup setup = Setup.random(clock);
    hasJobs = seed % 7 < 2;
    hasPauses = seed % 11 < 2;
    recreatesAll = names && seed % 10 == 0;
    while (recreatesAll && setup.diskKind() != NodeData.AOF) {
      setup = Setup.random(clock);
    }
    if (names) {
      setup = setup.with(clock.oneIn(2) ? Setup.Naming.WITHOUT_ROLE : Setup.Naming.REPLICA_OF_NAME);
    }
    boolean watchesKernel = seed % 3 == 2;
    boolean watchesHangs = seed % 13 >= 2 && seed % 13 <= 5;
    if (watchesHangs || watchesKernel) {
      setup = setup.withDownAfter(2 * (watchesHangs ? HUNG_AFTER : UNREACHABLE_AFTER));
    }
    world = new ElectionWorld(clock, setup, story);
    world.hungAfter = watchesHangs ? HUNG_AFTER : 0;
    world.unreachableAfter = watchesKernel ? UNREACHABLE_AFTER : 0;
    world.promotesUncertain = seed % 5 == 1 && OrdinaryCrashes.survivesRestartOfAll(setup);
    world.chooseDurability(seed);
    faults = new ElectionFaults(world);
  }

  /** A run in which every client, and therefore every leader, is slow throughout. */
  static ElectionRun slow(long seed, StringBuilder story) {
    ElectionRun run = new ElectionRun(seed, seed % 4 < 2, story);
    int lease = (int) MasterSettings.leaseMillis(run.world.downAfter);
    run.world.slowMillis = lease / run.clock.anyOf(SLOW_STEPS_PER_LEASE);
    return run;
  }

  /** A run in which scripts block nodes, first in a healthy group and then among other faults. */
  static ElectionRun withScripts(long seed, StringBuilder story) {
    ElectionRun run = new ElectionRun(seed, seed % 4 < 2, story);
    run.hasScripts = true;
    return run;
  }

  @Override
  public ElectionWorld world() {
    return world;
  }

  @Override
  public void playFaults() {
    for (int i = clock.anyOf(List.of(1, 2, 2, 3)); i > 0; i--) {
      faults.startClient();
    }
    if (world.promotesUncertain) {
      new OrdinaryCrashes(world, faults).restartAll();
      return;
    }
    Scripts scripts = new Scripts(world, faults);
    if (recreatesAll) {
      recreateAll();
    } else if (!clock.oneIn(5)) {
      new Ending(world, faults.crashed).awaitHealth();
      if (hasScripts) {
        scripts.play();
      } else if (clock.oneIn(100)) {
        loseMemberForLong();
      } else if (world.hungAfter > 0 && world.slowMillis == 0 && clock.oneIn(2)) {
        new Hangs(world, faults).play();
      } else if (world.setup.copies() > 0 && clock.oneIn(16)) {
        new Rejoining(world, faults).play();
      } else if (clock.oneIn(10) && world.slowMillis == 0) {
        // This is a race against the Sentinel's timer, which a slow leader can lose.
        new ForgottenSentinel(world).returnWithFormerMaster(faults);
      }
    }
    faults.begin();
    for (int i = clock.between(2, 7); i > 0; i--) {
      if (hasJobs && (world.jobs.isEmpty() || clock.oneIn(4))) {
        faults.startJob();
        clock.run(clock.oneIn(2) ? 0 : 500);
      }
      if (hasPauses && clock.oneIn(2)) {
        faults.orderPause(!clock.oneIn(4));
        clock.run(clock.between(0, 1_500));
      }
      faults.rewriteSome();
      if (world.hungAfter > 0 && clock.oneIn(3)) {
        faults.hangMaster();
      }
      if (hasScripts && clock.oneIn(2)) {
        scripts.inject();
      }
      faults.injectOne();
      clock.run(
          clock.between(
              0,
              clock.oneIn(2) ? 150 : 3 * Math.min(UNREACHABLE_AFTER, world.setup.downAfter()) / 2));
    }
    faults.end();
    scripts.awaitEnd();
    new Ending(world, faults.crashed).awaitHealthOrOperator();
    world.count(Tally.SIMULATED_MILLIS, clock.now);
  }

  /**
   * All nodes return from their AOFs at other addresses. The master has stopped last. Nodes that
   * can save a label also receive each other's addresses, while the clients' DNS caches are
   * outdated.
   */
  private void recreateAll() {
    world.clients.forEach(client -> client.configure(world.names()));
    new Ending(world, faults.crashed).awaitHealth();
    clock.run(2_000);
    SimNode master = world.master();
    Moves moves = new Moves(world);
    world.installed().stream()
        .filter(node -> node != master)
        .forEach(node -> faults.kill(node, true));
    NodeData.Write last = master.data.write();
    faults.kill(master, true);
    boolean swaps = world.setup.hasFiles() && !clock.oneIn(3);
    world.count(Tally.SWAPS, swaps ? 1 : 0);
    for (SimClient client : swaps ? world.clients : List.<SimClient>of()) {
      long until = clock.now + clock.between(0, 10_000);
      world.installed().forEach(node -> client.resolver.pin(node.name, node.address, until));
    }
    world.installed().forEach(moves::delete);
    for (NodeAddress name : world.names()) {
      clock.run(clock.between(0, 500));
      SimNode node = world.node(name);
      SimNode next = moves.move(node, swaps ? moves.anyTarget(node) : world.addVacancy());
      faults.crashed.add(next);
      faults.start(next);
    }
    if (world.strict) {
      // No replica can prove its data. The operator chooses, and the master's disk must be intact.
      new Ending(world, faults.crashed).awaitHealthOrOperator();
    } else {
      new Ending(world, faults.crashed).awaitHealth();
    }
    world.check(
        world.master().data.has(last),
        "IDENTITY: %s lacks a write on the last master's disk",
        world.master());
  }

  private void loseMemberForLong() {
    SimNode node = clock.anyOf(world.nodes);
    faults.rewriteSome();
    faults.crash(node, true);
    clock.run(LONG_ABSENCE_MILLIS - clock.between(0, 2_000));
    clock.after(clock.between(0, 4_000), () -> faults.start(node));
  }
}
