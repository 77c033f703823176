package io.github.jedisfailover.internal.monitor.core.sim;

import java.util.List;

/**
 * Scenarios in which only one monitor knows that a detached replica preserves lost writes, or an
 * operator promotes a replica without the monitors.
 */
final class PreservedDataScenes {
  static final List<Scene> ALL =
      List.of(
          new Scene("kept starts anew", PreservedDataScenes::detachedReplicaRestarts),
          new Scene("kept is lost", PreservedDataScenes::detachedReplicaLosesItsData),
          new Scene(
              "kept is passed over", PreservedDataScenes::masterCrashesWhileAReplicaIsDetached),
          new Scene("night", PreservedDataScenes::night));

  private PreservedDataScenes() {}

  /**
   * Only one monitor sees that the master has lost data. The master is used nevertheless, and a
   * detached replica preserves the lost writes.
   */
  private static SimRedis keep(Stage s, int othersReturnAfter) {
    SimRedis master = s.master();
    s.install(6, SimDisk.Kind.AOF); // The replication ID of Redis 6 does not show the loss.
    s.w.nodes.values().forEach(SimRedis::rewrite);
    master.disk.kind = SimDisk.Kind.RDB;
    master.disk.save(master.data);
    s.pass(3_000, 5_000);
    List<SimMonitor> late = s.w.monitors.subList(1, s.w.monitors.size());
    late.forEach(m -> Faults.isolate(s.w, m.address, othersReturnAfter));
    s.kill(master);
    s.pass(0, 300);
    s.start(master);
    master.loadingUntil = s.w.now;
    s.pass(3_300, 3_500); // This is slightly longer than a failover may take.
    return s.others(master).stream()
        .filter(n -> Goals.NOBODY.equals(n.masterAddress))
        .reduce((first, last) -> last)
        .orElse(master);
  }

  /** The detached replica restarts from its configuration file and replicates from the master. */
  private static void detachedReplicaRestarts(Stage s) {
    SimRedis kept = keep(s, 8_000);
    s.pass(500, 1_500);
    restart(s, kept);
    s.pass(1_000, 3_000);
  }

  /**
   * The detached replica loses all data just as the other replica, which had the same data, is
   * about to resynchronize with the master.
   */
  private static void detachedReplicaLosesItsData(Stage s) {
    SimRedis kept = keep(s, 9_000);
    SimRedis master = s.master();
    master.copyMillis = 5_000;
    s.await(
        () -> s.others(master).stream().anyMatch(n -> master.address.equals(n.masterAddress)),
        3_000);
    s.killWithDisk(kept);
    s.pass(0, 300);
    s.start(kept);
    s.pass(4_000, 5_000);
  }

  /** The master crashes soon after all monitors are reachable again. */
  private static void masterCrashesWhileAReplicaIsDetached(Stage s) {
    SimRedis kept = keep(s, 4_500);
    SimRedis master = s.master();
    s.w.tell("people make %s store each write", master);
    master.disk.kind = SimDisk.Kind.AOF;
    s.pass(2_000, 3_500);
    if (kept.alive && Goals.NOBODY.equals(kept.masterAddress)) {
      s.kill(master);
      s.pass(4_000, 8_000);
    }
  }

  private static void restart(Stage s, SimRedis node) {
    s.accidents.end(node, true);
    s.pass(0, 300);
    s.start(node);
  }

  /**
   * An operator promotes a replica, which accepts writes while no monitor runs. The promotion
   * happens either before the monitors stop, or afterwards and following a restart of the replica.
   */
  private static void night(Stage s) {
    SimRedis master = s.master();
    SimRedis next = s.others(master).get(0);
    s.install(s.dice.nextBoolean() ? 6 : 7, SimDisk.Kind.RDB);
    next.rewrite();
    if (s.dice.nextBoolean()) { // After this failover, the chosen replica is a former master.
      s.kill(master);
      s.await(next::master, 3_000);
      s.pass(500, 1_500);
      s.start(master);
      s.pass(3_000, 5_000);
    }
    SimRedis now = s.master();
    SimRedis chosen = s.others(now).get(0);
    if (s.dice.nextBoolean()) {
      s.accidents.promote(chosen, false, false);
      s.pass(500, 2_500);
    }
    s.stopMonitors();
    s.pass(0, 500);
    if (!chosen.master()) {
      restart(s, chosen);
      s.pass(600, 1_500);
      s.accidents.promote(chosen, false, false);
    }
    s.pass(500, 4_000);
    s.startMonitors();
    s.pass(2_000, 3_000);
  }
}
