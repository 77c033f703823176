package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * The nodes' host names. Most restarts give a node another address, which each monitor learns
 * through its own DNS cache. The random numbers are separate, so the other faults of a seed stay
 * the same.
 */
final class SimNames {
  private static final long NOT_YET = Long.MAX_VALUE / 2;

  final boolean used;
  int moves;

  private final SimWorld w;
  private final Random dice;
  private final SimDns dns = new SimDns();
  private final List<NodeAddress> listed = new ArrayList<>();
  private final List<NodeAddress> addresses;

  /** Foreign servers at former addresses, to which no monitor's DNS answers have led. */
  private final Set<SimRedis> strangers = new HashSet<>();

  /** The addresses that DNS has given each monitor since it last lost its state. */
  private final Map<SimMonitor, Set<NodeAddress>> resolved = new HashMap<>();

  /** A monitor's DNS answer has led to a node while it ran at this address. */
  private record Sighting(SimMonitor monitor, SimRedis node, NodeAddress address) {}

  private final Set<Sighting> sightings = new HashSet<>();

  /** One entry for each change of an address. */
  private final List<SimRedis> moved = new ArrayList<>();

  SimNames(SimWorld world, boolean used) {
    w = world;
    this.used = used;
    dice = new Random(world.seed * 0x9E3779B97F4A7C15L);
    addresses = new ArrayList<>(w.nodeOrder);
    if (used) {
      nameNodes();
    }
  }

  private void nameNodes() {
    boolean replicasUseName = dice.nextInt(4) > 0;
    for (NodeAddress address : addresses) {
      SimRedis node = w.nodes.get(address);
      node.name = new NodeAddress("redis-" + listed.size(), address.port());
      listed.add(node.name);
      dns.set(node.name, address, w.now);
      vacate(node.name, true); // A monitor cannot connect to a name that has never resolved.
      if (replicasUseName && !node.master()) {
        node.nameMaster(listed.get(0));
      }
    }
  }

  void start(SimMonitor m) {
    if (stored(m).isEmpty()) {
      resolved.remove(m);
    }
    m.resolver = SimResolver.any(dns, dice);
    lookUp(m);
  }

  void lookUp(SimMonitor m) {
    m.seeds = m.resolver.lookUp(SimWorld.GROUP, used ? listed : w.nodeOrder, w.now);
  }

  void watch(SimMonitor m, NodeAddress master, boolean certain) {
    int life = m.life;
    reportHosts(m, life);
    w.input(
        m,
        life,
        new CoreInput.Watch(
            w.settings, m.resolver.lastAddress(master), m.seeds.seeds(), certain, m.seeds.names()));
    if (used) {
      poll(m, life);
    }
  }

  private void reportHosts(SimMonitor m, int life) {
    resolved.computeIfAbsent(m, any -> new HashSet<>()).addAll(m.seeds.names().values());
    m.resolver
        .found()
        .forEach((host, ip) -> w.input(m, life, new CoreInput.HostResolved(host, ip)));
  }

  private void poll(SimMonitor m, int life) {
    if (m.life != life) {
      return;
    }
    CoreInput.Seeds before = m.seeds;
    if (!m.stalled(w.now)) {
      lookUp(m);
    }
    if (!m.seeds.equals(before)) {
      w.tell("%s resolves %s", m, new TreeMap<>(m.seeds.names()));
      reportHosts(m, life);
      w.input(m, life, m.seeds);
    }
    for (NodeAddress address : w.nodeOrder) {
      SimRedis node = w.nodes.get(address);
      if (node.alive && address.equals(m.seeds.names().get(node.name))) {
        sightings.add(new Sighting(m, node, address));
      }
    }
    w.at(SimResolver.PERIOD_MILLIS, () -> poll(m, life));
  }

  /** Whether the node has moved to this address and away again before the monitor resolved it. */
  boolean hasMissed(SimMonitor m, SimRedis node, NodeAddress address) {
    return Collections.frequency(moved, node) > 1
        && !node.address.equals(address)
        && !sightings.contains(new Sighting(m, node, address));
  }

  /** Redis resolves its master's name at each attempt to connect, without a cache. */
  SimRedis masterOf(SimRedis replica) {
    if (replica.masterName != null && !replica.copying.up) {
      replica.masterAddress =
          Objects.requireNonNullElse(dns.resolve(replica.masterName, w.now), replica.masterName);
    }
    return w.nodes.get(replica.masterAddress);
  }

  void ended(SimRedis node) {
    if (used) {
      node.silent = dice.nextBoolean();
      if (dice.nextBoolean()) {
        dns.set(node.name, null, w.now);
      }
    }
  }

  void starting(SimRedis node) {
    if (used) {
      if (!node.foreign && dice.nextInt(4) > 0) {
        move(node, anyTarget(node));
      }
      dns.set(node.name, node.address, w.now);
      look();
    }
  }

  /** Chooses a new address, a former one, or that of another stopped node. */
  private SimRedis anyTarget(SimRedis node) {
    List<SimRedis> free =
        addresses.stream()
            .map(w.nodes::get)
            .filter(n -> !n.alive && !n.foreign && n != node)
            .toList();
    if (!free.isEmpty() && dice.nextBoolean()) {
      return free.get(dice.nextInt(free.size()));
    }
    NodeAddress fresh = new NodeAddress("10.0.0." + (addresses.size() + 1), node.address.port());
    addresses.add(fresh);
    return vacate(fresh, node.silent);
  }

  private SimRedis vacate(NodeAddress address, boolean silent) {
    SimRedis nobody = new SimRedis(address, null, Timeline.first(50, Workload.GROWING));
    nobody.alive = false;
    nobody.silent = silent;
    w.nodes.put(address, nobody);
    return nobody;
  }

  private void move(SimRedis node, SimRedis other) {
    NodeAddress from = node.address;
    w.tell("%s moves from %s to %s", node.name, node, other);
    moves++;
    place(node, other.address);
    place(other, from);
    if (!listed.contains(other.name) && dice.nextInt(6) == 0) {
      w.at(dice.nextInt(5_000), () -> startStranger(other));
    }
  }

  private void place(SimRedis node, NodeAddress address) {
    sightings.removeIf(earlier -> earlier.node() == node && earlier.address().equals(address));
    moved.add(node);
    node.address = address;
    w.nodes.put(address, node);
    if (listed.contains(node.name)) {
      w.nodeOrder.set(listed.indexOf(node.name), address);
    }
  }

  private void startStranger(SimRedis node) {
    if (!node.alive && w.monitors.stream().noneMatch(m -> m.alive && mistakes(m, node))) {
      w.tell("a stranger starts at the former address %s", node);
      node.foreign = true;
      node.disk.kind = SimDisk.Kind.AOF;
      node.start(w.now);
      strangers.add(node);
    }
  }

  /** Notes what the monitors can know from their DNS answers. */
  void look() {
    for (int i = 0; i < listed.size(); i++) {
      SimRedis node = w.nodes.get(w.nodeOrder.get(i));
      boolean found =
          w.monitors.stream()
              .allMatch(m -> !m.alive || node.address.equals(m.seeds.names().get(node.name)));
      node.foundAt = found ? Math.min(node.foundAt, w.now) : NOT_YET;
    }
    strangers.removeIf(node -> w.monitors.stream().anyMatch(m -> m.alive && mistakes(m, node)));
  }

  /**
   * Unless DNS shows that the name has moved, a foreign server looks like a restart from an AOF.
   */
  private boolean mistakes(SimMonitor m, SimRedis node) {
    return m.seeds.names().containsValue(node.address)
        || !resolved.getOrDefault(m, Set.of()).contains(node.address)
        || stored(m).filter(g -> g.master().equals(node.address)).stream()
            .flatMap(g -> g.nodes().names().entrySet().stream())
            .anyMatch(
                e -> e.getValue().equals(node.address) && !m.seeds.names().containsKey(e.getKey()));
  }

  /**
   * Empty if each monitor has recorded each running node under its name, at its current address.
   */
  String problem() {
    for (SimMonitor m : w.monitors) {
      for (int i = 0; i < listed.size(); i++) {
        SimRedis node = w.nodes.get(w.nodeOrder.get(i));
        NodeAddress recorded =
            stored(m).map(g -> g.nodes().names().get(node.name)).orElse(node.address);
        if (node.alive && !node.foreign && !recorded.equals(node.address)) {
          return "%s knows %s at %s instead of %s".formatted(m, node.name, recorded, node);
        }
      }
    }
    return "";
  }

  private static Optional<PersistentState.Group> stored(SimMonitor m) {
    return Optional.ofNullable(m.disk).flatMap(disk -> disk.group(SimWorld.GROUP));
  }

  void checkNotForeign(SimRedis node, String action) {
    if (strangers.contains(node)) {
      throw new AssertionError("the stranger " + node + " is " + action);
    }
  }
}
