package io.github.jedisfailover.internal.monitor.core.sim;

import java.util.List;

/**
 * Scenarios in which a master restarts with data loss, and a node that would replicate from it
 * still has the lost writes.
 */
final class DetachedReplicaScenes {
  private static final int SIX = 6;

  /**
   * Less is known about a replica whose link has been down longer than this when its master starts.
   */
  private static final int MINUTE = 60_000;

  static final List<Scene> ALL =
      List.of(
          new Scene("fallback", DetachedReplicaScenes::fallback),
          new Scene("standstill", DetachedReplicaScenes::standstill),
          new Scene("latecomer", DetachedReplicaScenes::latecomer),
          new Scene("maintenance", DetachedReplicaScenes::maintenance));

  private DetachedReplicaScenes() {}

  /**
   * Saves a snapshot on each node. Later writes are not persisted, and the replication IDs of Redis
   * 6 do not show which node has them.
   */
  private static void saveAll(Stage s) {
    s.install(SIX, SimDisk.Kind.RDB);
    s.w.nodes.values().forEach(n -> n.disk.save(n.data));
  }

  /**
   * The new master restarts, and the former master returns with writes that the new one has lost.
   */
  private static void fallback(Stage s) {
    SimRedis old = s.master();
    SimRedis next = s.others(old).get(0);
    s.others(old).stream().filter(n -> n != next).forEach(s::kill);
    s.pass(0, 2_000);
    saveAll(s);
    s.pass(200, 2_000);
    if (s.dice.nextBoolean()) {
      old.disk.save(old.data);
      s.pass(200, 1_000);
    }
    s.kill(old);
    if (!s.await(next::master, 5_000)) {
      return;
    }
    s.pass(500, 2_000);
    s.kill(next);
    s.pass(0, 800);
    s.start(next);
    s.pass(0, 2_500);
    s.start(old);
    s.pass(500, 3_000);
  }

  /**
   * An empty master is accepted while its replicas are down. It is paused when they return, and
   * synchronizes them as soon as it resumes.
   */
  private static void standstill(Stage s) {
    SimRedis master = s.master();
    List<SimRedis> others = s.others(master);
    others.forEach(s::kill);
    s.killWithDisk(master);
    s.pass(0, 800);
    s.start(master);
    s.pass(1_100, 3_000);
    master.copyMillis = s.between(300, 500);
    s.accidents.freeze(master, s.between(2_500, 4_000));
    s.pass(1_000, 2_400);
    others.forEach(s::start);
    s.pass(2_000, 4_000);
  }

  /**
   * A replica restarts with its configuration from before the last failover and is detached. When
   * it is pointed at the new master, that master restarts with data loss before it has synchronized
   * a replica.
   */
  private static void latecomer(Stage s) {
    SimRedis old = s.master();
    if (s.others(old).size() < 2) {
      return;
    }
    SimRedis next = s.others(old).get(0);
    SimRedis late = s.others(old).get(1);
    saveAll(s);
    late.hasFile = false;
    late.disk.kind = SimDisk.Kind.AOF;
    s.pass(200, 1_500);
    s.kill(old);
    if (!s.await(next::master, 5_000)) {
      return;
    }
    s.pass(500, 1_500);
    s.kill(late);
    s.start(old);
    s.start(late);
    s.pass(500, 1_500);
    s.kill(old);
    s.await(() -> next.address.equals(late.masterAddress), 12_000);
    s.pass(0, 250);
    s.kill(next);
    s.pass(0, 800);
    s.start(next);
    s.pass(500, 2_000);
  }

  /** Only the replicas run for almost a minute, and only one monitor returns before the master. */
  private static void maintenance(Stage s) {
    SimRedis master = s.master();
    saveAll(s);
    s.pass(200, 1_500);
    s.stopMonitors();
    s.kill(master);
    s.w.runFor(MINUTE - 2_000);
    s.accidents.start(s.w.monitors.get(0));
    s.pass(500, 1_700);
    s.start(master);
    s.pass(2_500, 4_000);
    s.startMonitors();
    s.pass(500, 3_000);
  }
}
