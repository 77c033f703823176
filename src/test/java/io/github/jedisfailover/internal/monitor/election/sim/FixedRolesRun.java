package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Runs one seed on servers as a Helm chart starts them. Each start restores the configured role and
 * forgets the election state, and the first master may lack {@code masterauth}. After one or two
 * failovers, all nodes restart within Redis' default delay of a full resynchronization. The next
 * master must have the last write that was saved.
 */
final class FixedRolesRun implements RandomRun {

  private final ElectionWorld world;
  private final SimClock clock;
  private final NodeAddress firstMaster;
  private final boolean lacksMasterauth;

  FixedRolesRun(long seed, StringBuilder story) {
    clock = new SimClock(seed);
    Setup setup =
        new Setup(
            clock.oneIn(4) ? 5 : 3,
            seed % 3 == 0 ? 0 : 1,
            clock.anyOf(List.of(2_000, 4_000)),
            clock.anyOf(List.of(1, 3, 10)),
            clock.oneIn(4) ? NodeData.AOF : NodeData.SNAPSHOT,
            true,
            clock.oneIn(2),
            "",
            clock.oneIn(2) ? Setup.Naming.NONE : Setup.Naming.REPLICA_OF_NAME);
    world = new ElectionWorld(clock, setup, story);
    world.hasDefaultCopies = setup.copies() > 0;
    world.acceptsLosses = true;
    world.keepsRoles = true;
    firstMaster = world.master().name;
    lacksMasterauth = !clock.oneIn(3);
  }

  @Override
  public ElectionWorld world() {
    return world;
  }

  @Override
  public void playFaults() {
    for (int i = clock.between(1, 2); i > 0; i--) {
      world.addClient(world.names(), clock.oneIn(2));
    }
    new Ending(world, Set.of()).awaitHealth();
    clock.run(1_500);
    for (int i = clock.between(1, 2); i > 0; i--) {
      failOver();
    }
    NodeData.Write saved = restartAll();
    await("writes resume", this::isServing);
    world.check(
        world.master().data.has(saved), "WRITES: %s lacks the saved %s", world.master(), saved);
    await("the replicas have rejoined", this::isReplicated);
    world.count(Tally.DEMANDED_RECOVERIES, 1);
    world.count(Tally.SIMULATED_MILLIS, clock.now);
  }

  private void failOver() {
    SimNode old = world.master();
    old.data.save();
    old.crash(true);
    await("a replica is promoted", () -> world.master() != old && isServing());
    SimNode next = start(old);
    if (next.isMaster() && clock.oneIn(2)) {
      world.log("other programs write to %s", next);
      for (int i = clock.between(1, 3_000); i > 0; i--) {
        next.data.write();
      }
    }
    await("the replicas have rejoined", this::isReplicated);
    clock.run(clock.between(2_000, 4_000));
  }

  /** In some runs the master crashes, so that its replicas have newer snapshots. */
  private NodeData.Write restartAll() {
    SimNode master = world.master();
    master.data.save();
    NodeData.Write last = master.data.write();
    clock.run(200);
    world.guaranteed = false; // No register survives.
    List<SimNode> nodes = new ArrayList<>(world.installed());
    for (SimNode node : nodes) {
      if (node != master || !clock.oneIn(3)) {
        node.data.save();
      }
      node.crash(true);
    }
    clock.run(clock.between(100, 6_000));
    Collections.shuffle(nodes, new Random(clock.random.nextLong()));
    for (SimNode node : nodes) {
      start(node);
      clock.run(clock.between(0, 1_500 / nodes.size()));
    }
    return last;
  }

  private SimNode start(SimNode stopped) {
    boolean moves = world.setup.hasNames() && clock.oneIn(2);
    SimNode node = moves ? new Moves(world).move(stopped, world.addVacancy()) : stopped;
    boolean first = node.name.equals(firstMaster);
    node.file = new SimConfigFile("", first ? null : firstMaster);
    node.replication.lacksMasterauth = first && lacksMasterauth;
    node.replication.syncDelayMillis = Replication.SYNC_DELAY_MILLIS;
    node.start(clock.oneIn(4) ? clock.between(1, 300) : 0);
    return node;
  }

  private boolean isServing() {
    return world.leaders().size() == 1
        && world.clients.stream()
            .allMatch(c -> c.master == world.master() && c.hasWritableMaster());
  }

  private boolean isReplicated() {
    return isServing()
        && world.installed().stream()
            .filter(node -> node != world.master())
            .map(node -> node.replication)
            .allMatch(
                link ->
                    link.lacksMasterauth
                        ? link.master != null
                        : link.up && link.isConnectedTo(world.master()));
  }

  private void await(String what, BooleanSupplier condition) {
    for (long end = clock.now + 60_000; !condition.getAsBoolean(); clock.run(50)) {
      world.check(clock.now < end, "LIVE: waited in vain until %s", what);
    }
  }
}
