package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Random;

/** Injects random faults and operator actions that affect the servers and their data. */
final class Accidents {
  private static final int AT_ONCE = 200;

  private final SimWorld w;

  /** The time at which the last scheduled fault ends. */
  long busyUntil;

  Accidents(SimWorld world) {
    this.w = world;
  }

  void one(Random dice) {
    SimRedis any = any(dice);
    switch (dice.nextInt(20)) {
      case 0, 1, 2, 3 -> restart(master(any), dice);
      case 4, 5 -> restart(any, dice);
      case 6 -> loseDisk(dice.nextBoolean() ? any : master(any), dice);
      case 7 -> w.nodeOrder.forEach(a -> restart(w.nodes.get(a), dice));
      case 8, 9 -> stranger(any, dice);
      case 10, 11 -> promote(dice);
      case 12 -> failover(dice);
      case 13, 14, 15 -> injectWhileMonitorsAreDown(dice);
      case 16 -> upgrade(dice.nextBoolean() ? any : master(any), dice);
      case 17 -> flush(master(any));
      case 18 -> freeze(master(any), 500 + dice.nextInt(5_000));
      default -> trouble(w.monitors.get(dice.nextInt(w.monitors.size())), dice);
    }
  }

  private SimRedis any(Random dice) {
    return w.nodes.get(w.nodeOrder.get(dice.nextInt(w.nodeOrder.size())));
  }

  SimRedis master(SimRedis otherwise) {
    return nodes().stream()
        .filter(n -> n.alive && n.master() && !n.foreign)
        .findFirst()
        .orElse(otherwise);
  }

  private List<SimRedis> nodes() {
    return w.nodeOrder.stream().map(w.nodes::get).toList();
  }

  void later(long millis, Runnable run) {
    busyUntil = Math.max(busyUntil, w.now + millis);
    w.at(millis, run);
  }

  boolean end(SimRedis node, boolean clean) {
    if (!node.alive) {
      return false;
    }
    w.tell("%s %s: %s", node, clean ? "is shut down" : "is killed", node.data);

    node.end(w.now, clean);
    w.names.ended(node);
    w.connections.changed(node.address);
    return true;
  }

  void removeForGood(SimRedis node) {
    if (nodes().stream().noneMatch(n -> n.removed)) {
      w.tell("%s is gone for good", node);
      node.removed = true;
      end(node, false);
    }
  }

  void start(SimRedis node) {
    start(node, w.random.nextInt(3) == 0 ? w.random.nextInt(1_500) : 0);
  }

  void start(SimRedis node, int loadingMillis) {
    if (!node.alive && !node.removed && w.nodes.get(node.address) == node) {
      w.names.starting(node);
      node.start(w.now);
      node.loadingUntil = node.data.keys() > 0 ? w.now + loadingMillis : 0;
      String role = node.master() ? "a master" : "a replica of " + node.masterAddress.host();
      w.tell("%s starts as %s: %s", node, role, node.data);
      w.connections.changed(node.address);
    }
  }

  private void restart(SimRedis node, Random dice) {
    long away = dice.nextBoolean() ? dice.nextInt(AT_ONCE) : dice.nextInt(8_000);
    if (end(node, dice.nextInt(3) == 0)) {
      later(away, () -> start(node));
    }
  }

  private void loseDisk(SimRedis node, Random dice) {
    restart(node, dice.nextInt(4_000), true);
  }

  void restart(SimRedis node, long away, boolean losesDisk) {
    if (end(node, false)) {
      if (losesDisk) {
        w.tell("%s loses its disk", node);
        node.loseDisk();
      }
      later(away, () -> start(node));
    }
  }

  void upgrade(SimRedis node, Random dice) {
    if (end(node, true)) {
      SimInstallation.upgrade(node, dice);
      w.tell("%s becomes Redis %d", node, node.version);
      later(dice.nextInt(3_000), () -> start(node));
    }
  }

  void flush(SimRedis master) {
    if (master.alive) {
      w.tell("an application deletes all at %s", master);
      master.data.flush();
    }
  }

  void freeze(SimRedis node, long millis) {
    w.tell("%s stands still for %d ms", node, millis);
    node.frozenUntil = w.now + millis;
    busyUntil = Math.max(busyUntil, node.frozenUntil);
  }

  /** Removes the server permanently and gives its address to another application's server. */
  void stranger(SimRedis node, Random dice) {
    if (nodes().stream().anyMatch(n -> n.foreign) || !end(node, false)) {
      return;
    }
    SimRedis next =
        new SimRedis(node.address, null, Timeline.first(20 + dice.nextInt(200), Workload.GROWING));
    next.foreign = true;
    next.name = node.name;
    next.data.id = next.newHistory();
    next.incarnation = node.incarnation;
    next.version = node.version;
    next.copyMillis = node.copyMillis;
    next.disk.kind = dice.nextBoolean() ? SimDisk.Kind.AOF : SimDisk.Kind.RDB;
    next.end(w.now, true);
    w.nodes.put(node.address, next);
    w.tell("the address of %s goes to a stranger", node);
    later(500 + dice.nextInt(8_000), () -> start(next));
  }

  /** An operator promotes a replica, either after the master has stopped or by mistake. */
  void promote(Random dice) {
    List<SimRedis> replicas =
        nodes().stream().filter(n -> n.alive && !n.master() && !n.frozen(w.now)).toList();
    if (replicas.isEmpty()) {
      return;
    }
    SimRedis next = replicas.get(dice.nextInt(replicas.size()));
    if (dice.nextInt(3) > 0) {
      restart(master(next), dice);
    }
    long after = dice.nextInt(2_000);
    boolean all = dice.nextBoolean();
    boolean rewrite = dice.nextInt(3) > 0;
    later(after, () -> promote(next, all, rewrite));
  }

  void promote(SimRedis next, boolean all, boolean rewrite) {
    if (!next.alive || next.master() || next.loading(w.now)) {
      return;
    }
    w.tell("people make %s a master: %s", next, next.data);

    next.lead(SimRedis.Order.PEOPLE, w.now);
    w.clients.byHand = next;
    for (SimRedis n : nodes()) {
      if (all && n.alive && !n.master()) {
        follow(n, next.address, rewrite);
      }
    }
    if (rewrite) {
      next.rewrite();
    }
  }

  void follow(SimRedis node, NodeAddress master, boolean rewrite) {
    w.tell("people tell %s, %s, to copy %s", node, node.data, master);
    node.follow(master, SimRedis.Order.PEOPLE, w.now);
    if (rewrite) {
      node.rewrite();
    }
  }

  private void failover(Random dice) {
    List<SimRedis> replicas = nodes().stream().filter(n -> n.alive && n.copying.up).toList();
    if (!replicas.isEmpty()) {
      handOver(replicas.get(dice.nextInt(replicas.size())));
    }
  }

  /** Simulates Redis' {@code FAILOVER} command, which loses no writes. */
  void handOver(SimRedis next) {
    SimRedis master = w.nodes.get(next.masterAddress);
    if (master.alive && master.master() && !master.frozen(w.now) && !next.frozen(w.now)) {
      w.tell("people give FAILOVER to %s: %s", master, master.data);
      next.data.copyNews(master.data);
      next.lead(SimRedis.Order.PEOPLE, w.now);
      follow(master, next.address, false);
    }
  }

  private void injectWhileMonitorsAreDown(Random dice) {
    int away = 1_000 + dice.nextInt(9_000);
    stopMonitors(away, false);
    int more = 1 + dice.nextInt(3);
    for (int i = 0; i < more; i++) {
      long seed = dice.nextLong();
      later(dice.nextInt(away), () -> unseen(new Random(seed)));
    }
  }

  /**
   * @param forget whether the monitors restart without their saved state
   */
  void stopMonitors(long away, boolean forget) {
    w.tell("all monitors are stopped%s", forget ? ", and lose their memory" : "");
    w.monitors.stream().filter(m -> m.alive).forEach(w::crash);
    if (forget) {
      forgetMonitors();
    }
    for (SimMonitor m : w.monitors) {
      later(away + Math.floorMod(w.seed * 331 * (m.index + 1), 1_000), () -> start(m));
    }
  }

  void forgetMonitors() {
    w.invariants.forget();
    w.audit.forgetEpochs();
    w.monitors.forEach(m -> m.disk = null);
  }

  private void unseen(Random dice) {
    SimRedis any = any(dice);
    switch (dice.nextInt(5)) {
      case 0 -> restart(master(any), dice);
      case 1 -> restart(any, dice);
      case 2 -> failover(dice);
      default -> promote(dice);
    }
  }

  void start(SimMonitor m) {
    if (!m.alive) {
      w.tell("%s starts", m);
      w.start(m, false);
    }
  }

  private void trouble(SimMonitor m, Random dice) {
    int millis = 500 + dice.nextInt(6_000);
    switch (dice.nextInt(3)) {
      case 0 -> {
        if (m.alive) {
          w.tell("%s is killed", m);
          w.crash(m);
          later(millis, () -> start(m));
        }
      }
      case 1 -> {
        w.tell("%s stands still for %d ms", m, millis);
        m.stalledUntil = w.now + millis;
      }
      default -> {
        Faults.isolate(w, m.address, millis);
      }
    }
  }

  /** Heals the network and starts the stopped nodes and monitors. */
  void end() {
    w.tell("nothing happens any more");
    w.faults = false;
    w.mendAll();
    nodes().forEach(this::start);
    w.monitors.forEach(this::start);
  }
}
