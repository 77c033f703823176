package io.github.jedisfailover.internal.monitor.core.sim;

import java.util.List;

/** Scenarios in which a foreign or empty server runs at the address of a known node. */
final class ForeignServerScenes {
  static final List<Scene> ALL =
      List.of(
          new Scene("impostor", ForeignServerScenes::foreignServerLoadsSlowly),
          new Scene("pretender", ForeignServerScenes::emptySeed),
          new Scene("hindsight", ForeignServerScenes::hindsight),
          new Scene("mixup", ForeignServerScenes::mixup),
          new Scene("relapse", ForeignServerScenes::relapse));

  private ForeignServerScenes() {}

  /** Another application's server with a large data set gets the address of a node. */
  private static void foreignServerLoadsSlowly(Stage s) {
    SimRedis master = s.master();
    SimRedis gone = s.dice.nextBoolean() ? master : s.others(master).get(0);
    s.accidents.stranger(gone, s.dice);
    SimRedis stranger = s.w.nodes.get(gone.address);
    s.pass(500, 3_000);
    s.start(stranger);
    load(s, stranger, s.between(4_000, 8_000));
  }

  /**
   * Simulates loading, during which the server reads commands only between two large keys. The last
   * commands wait until loading ends.
   */
  private static void load(Stage s, SimRedis node, int millis) {
    node.loadingUntil = s.w.now + millis;
    while (node.loading(s.w.now)) {
      int key = s.between(200, 600);
      node.frozenUntil = s.w.now + key;
      s.w.runFor(key);
    }
  }

  /**
   * New monitors have found only the master. While it is unreachable, an empty master starts under
   * the name of a replica.
   */
  private static void emptySeed(Stage s) {
    SimRedis master = s.master();
    List<SimRedis> replicas = s.others(master);
    s.stopMonitors();
    s.forgetMonitors();
    replicas.forEach(s::killWithDisk);
    s.startMonitors();
    s.pass(4_000, 6_000);
    if (s.dice.nextBoolean()) {
      s.kill(master);
    } else {
      Faults.isolate(s.w, master.address, 10_000);
    }
    SimRedis empty = replicas.get(0);
    empty.forgetMaster();
    s.pass(0, 2_000);
    s.start(empty);
    s.pass(5_000, 8_000);
    s.start(master);
  }

  /**
   * One monitor sees the master start from an old snapshot. An operator then enables AOF. Monitors
   * that connect later see a master with as many keys as its replicas.
   */
  private static void hindsight(Stage s) {
    SimRedis master = s.master();
    s.w.nodes.values().forEach(n -> n.version = 6); // The replication ID does not show the loss.
    master.disk.kind = SimDisk.Kind.RDB;
    master.disk.save(master.data);
    s.pass(500, 2_000);
    List<SimMonitor> late = s.w.monitors.subList(1, s.w.monitors.size());
    late.forEach(m -> Faults.isolate(s.w, m.address, 5_000));
    s.kill(master);
    s.pass(0, 500);
    s.start(master);
    s.pass(2_500, 4_500); // Settings are not changed while the server loads.
    s.w.tell("people make %s store each write", master);
    master.disk.kind = SimDisk.Kind.AOF;
  }

  /**
   * One new monitor finds the master. The other monitors, a majority, cannot reach it and mistake a
   * foreign server at a replica's address for the master.
   */
  private static void mixup(Stage s) {
    SimRedis master = s.master();
    SimRedis gone = s.others(master).get(0);
    s.stopMonitors();
    s.forgetMonitors();
    s.accidents.stranger(gone, s.dice);
    s.accidents.start(s.w.monitors.get(0));
    s.pass(500, 1_500);
    SimRedis stranger = s.w.nodes.get(gone.address);
    s.start(stranger);
    s.pass(500, 1_500);
    List<SimMonitor> others = s.w.monitors.subList(1, s.w.monitors.size());
    others.forEach(m -> s.w.cut(m.address, master.address, 3_000));
    others.forEach(s.accidents::start);
    s.pass(4_000, 7_000);
    Faults.isolate(s.w, stranger.address, s.between(2_000, 5_000));
  }

  /**
   * The nodes have no configuration files, as in containers. After a power cut, they return with
   * their roles from before the last failover, and the former master has lost its data.
   */
  private static void relapse(Stage s) {
    SimRedis first = s.master();
    s.w.nodes.values().forEach(n -> n.hasFile = false);
    s.kill(first);
    s.await(() -> s.master() != first, 4_000);
    s.pass(500, 4_000);
    List<SimRedis> others = s.others(first);
    others.forEach(s::kill);
    first.loseDisk();
    s.pass(0, 500);
    s.start(first);
    for (SimRedis n : others) {
      s.pass(0, 300);
      s.start(n);
    }
  }
}
