package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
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

  /** Foreign servers at former addresses, and why each monitor could take them for a node. */
  private final Map<SimRedis, Map<SimMonitor, Verdict>> strangers = new LinkedHashMap<>();

  /** The strangers that such a monitor has stored as a node, with its reason. */
  private final Map<SimRedis, Verdict> recorded = new HashMap<>();

  /** The strangers that a monitor has used, promoted or overwritten. */
  private final Set<SimRedis> mistaken = new HashSet<>();

  /** The reasons for those mistakes. */
  final Set<Verdict> mistakes = EnumSet.noneOf(Verdict.class);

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

  /** Whether a monitor's DNS answer for this node's name leads to another running server. */
  boolean leadsToAnotherNode(SimRedis node) {
    return w.monitors.stream().anyMatch(m -> m.alive && leadsToAnotherNode(m, node));
  }

  boolean leadsToAnotherNode(SimMonitor m, SimRedis node) {
    NodeAddress cached = m.resolver.lastAddress(node.name);
    return !cached.equals(node.address) && w.nodes.get(cached).alive;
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

  /** Restarts the node at once at an unused address. Its former address drops packets. */
  void restartElsewhere(SimRedis node) {
    NodeAddress from = node.address;
    node.end(w.now, true);
    node.silent = true;
    SimRedis nobody = newAddress(node);
    place(node, nobody.address);
    place(nobody, from);
    dns.set(node.name, node.address, w.now);
    node.start(w.now);
    w.connections.changed(from);
    w.connections.changed(node.address);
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
    return newAddress(node);
  }

  private SimRedis newAddress(SimRedis node) {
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
    if (!node.alive) {
      w.tell("a stranger starts at the former address %s", node);
      node.foreign = true;
      node.disk.kind = SimDisk.Kind.AOF;
      node.start(w.now);
      strangers.put(node, new LinkedHashMap<>());
      noteReasons();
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
    noteReasons();
  }

  int strangers() {
    return strangers.size();
  }

  private void noteReasons() {
    w.monitors.forEach(this::persisted);
  }

  /**
   * Voters read no labels. Unless DNS shows that the name has moved, a foreign server looks like a
   * restart from an AOF.
   */
  private Optional<Verdict> reasonToMistake(SimMonitor m, SimRedis node) {
    if (m.seeds.names().containsValue(node.address)) {
      return Optional.of(Verdict.STRANGER_BY_DNS);
    }
    if (!resolved.getOrDefault(m, Set.of()).contains(node.address)) {
      return Optional.of(Verdict.STRANGER_WITHOUT_NAME);
    }
    return stored(m).filter(g -> g.master().equals(node.address)).stream()
        .flatMap(g -> g.nodes().names().entrySet().stream())
        .filter(e -> e.getValue().equals(node.address) && !m.seeds.names().containsKey(e.getKey()))
        .findAny()
        .map(any -> Verdict.STRANGER_AT_MASTER);
  }

  /**
   * Empty if each monitor has recorded each running node under its name, at its current address. A
   * stranger that was taken for the node keeps the name.
   */
  String problem() {
    for (SimMonitor m : w.monitors) {
      for (int i = 0; i < listed.size(); i++) {
        SimRedis node = w.nodes.get(w.nodeOrder.get(i));
        NodeAddress known =
            stored(m).map(g -> g.nodes().names().get(node.name)).orElse(node.address);
        boolean displaced = mistaken.contains(w.nodes.get(known));
        if (node.alive && !node.foreign && !known.equals(node.address) && !displaced) {
          return "%s knows %s at %s instead of %s".formatted(m, node.name, known, node);
        }
      }
    }
    return "";
  }

  private static Optional<PersistentState.Group> stored(SimMonitor m) {
    return Optional.ofNullable(m.disk).flatMap(disk -> disk.group(SimWorld.GROUP));
  }

  /** Fails if the node is a stranger, unless this monitor could take it for a node of the group. */
  void checkNotForeign(SimMonitor by, SimRedis node, String action) {
    Map<SimMonitor, Verdict> reasons = strangers.get(node);
    if (reasons != null) {
      Verdict reason = reasons.getOrDefault(by, recorded.get(node));
      if (reason == null) {
        throw new AssertionError("the stranger " + node + " is " + action + " by " + by);
      }
      mistakes.add(reason);
      mistaken.add(node);
    }
  }

  /**
   * A monitor's reason to mistake a stranger can begin and end between two looks. It passes a
   * stranger that it has recorded on to the other monitors.
   */
  void persisted(SimMonitor m) {
    strangers.forEach(
        (node, reasons) -> {
          if (m.alive) {
            reasonToMistake(m, node).ifPresent(reason -> reasons.putIfAbsent(m, reason));
          }
          if (reasons.containsKey(m) && stored(m).filter(g -> has(g, node)).isPresent()) {
            recorded.putIfAbsent(node, reasons.get(m));
          }
        });
  }

  private static boolean has(PersistentState.Group group, SimRedis node) {
    return group.master().equals(node.address) || group.replicas().contains(node.address);
  }
}
