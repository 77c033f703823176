package io.github.jedisfailover.internal.monitor.election.sim;

import java.util.List;

/** Gives nodes other addresses, as a container runtime does. */
final class Moves {
  private final ElectionWorld world;
  private final SimClock clock;

  Moves(ElectionWorld world) {
    this.world = world;
    clock = world.clock;
  }

  /** The address of a stopped node may become unreachable, and its name may stop resolving. */
  void delete(SimNode node) {
    node.silent = clock.oneIn(2);
    if (clock.oneIn(2)) {
      world.dns.set(node.name, null, clock.now);
    }
  }

  /** Chooses a new address, a former one, or that of another stopped node. */
  SimNode anyTarget(SimNode from) {
    List<SimNode> free = world.nodes.stream().filter(n -> !n.alive && n != from).toList();
    return free.isEmpty() || clock.oneIn(2) ? world.addVacancy() : clock.anyOf(free);
  }

  /** Moves a stopped node. If another stopped node has the target address, the two swap. */
  SimNode move(SimNode from, SimNode to) {

    from.swapWith(to);
    announce(from, to);
    return to;
  }

  /** Creates a node's successor from a copy of its volume, while its process keeps running. */
  SimNode abandon(SimNode from) {
    SimNode to = world.addVacancy();

    to.takeOver(from);
    to.file = from.file.copy();
    to.data = from.data.copyOfVolume();
    from.removed = true;
    from.name = from.address;
    announce(from, to);
    return to;
  }

  private void announce(SimNode from, SimNode to) {
    world.log("%s moves from %s%s to %s", to.name, from, from.silent ? " (silent)" : "", to);
    world.dns.set(to.name, to.address, clock.now);
    world.count(Tally.MOVES, 1);
  }

  void startStranger(SimNode node) {
    if (node.removed && !node.alive) {
      boolean grouped = clock.oneIn(2);
      world.log("%s gets the address %s", grouped ? "another group's node" : "a stranger", node);
      node.startForeign(
          grouped ? clock.anyOf(NeighbourGroup.FILES) : "", !grouped || clock.oneIn(2));
      world.identities.addStranger(node, grouped);
    }
  }
}
