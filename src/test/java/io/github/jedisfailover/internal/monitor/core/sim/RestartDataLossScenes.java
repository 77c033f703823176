package io.github.jedisfailover.internal.monitor.core.sim;

import java.util.List;

/** Scenarios in which a master loses data in a restart and is used nevertheless. */
final class RestartDataLossScenes {
  static final List<Scene> ALL =
      List.of(
          new Scene("beside", RestartDataLossScenes::promotedBesideAMasterInUse),
          new Scene("thaw", RestartDataLossScenes::replacedMasterResumes),
          new Scene("doubt", RestartDataLossScenes::cleanRestartAfterDataLoss),
          new Scene("unwritten", RestartDataLossScenes::promotionWithoutConfigRewrite),
          new Scene("forgotten", RestartDataLossScenes::forgottenMaster));

  private RestartDataLossScenes() {}

  /**
   * An operator promotes a replica by mistake. Clients continue to use the master, which restarts
   * and crashes soon afterwards.
   */
  private static void promotedBesideAMasterInUse(Stage s) {
    SimRedis master = s.master();
    List<SimRedis> replicas = s.others(master);
    if (replicas.size() < 2) {
      return; // No remaining replica would be ahead of the promoted one.
    }
    install(s, SimDisk.Kind.RDB);
    s.accidents.promote(replicas.get(s.dice.nextInt(2)), false, false);
    s.pass(0, 500);
    s.accidents.end(master, true);
    s.pass(0, 300);
    s.start(master);
    s.pass(500, 1_000);
    s.kill(master);
    s.pass(2_000, 4_000);
    s.start(master);
  }

  /**
   * A paused master is replaced, and its successor restarts from an old snapshot after a power cut.
   * The former master resumes with all writes except the latest.
   */
  private static void replacedMasterResumes(Stage s) {
    SimRedis old = s.master();
    install(s, SimDisk.Kind.RDB);
    s.accidents.freeze(old, s.between(3_000, 5_000));
    SimRedis next = successor(s, old);
    s.pass(0, 1_000);
    s.others(old).forEach(s::kill);
    s.pass(0, 500);
    s.start(next);
    s.pass(0, 3_000);
  }

  /**
   * A master restarts with data loss and is used while the replicas that would reveal the loss are
   * down. When they return, it restarts cleanly, as in an upgrade. The only running monitor cannot
   * replace it before that.
   */
  private static void cleanRestartAfterDataLoss(Stage s) {
    SimRedis master = s.master();
    install(s, SimDisk.Kind.RDB);
    s.others(master).forEach(s::kill);
    s.pass(0, 500);
    s.kill(master);
    s.pass(0, 500);
    s.start(master);
    s.pass(1_200, 3_000);
    s.w.monitors.stream().skip(1).filter(m -> m.alive).forEach(s.w::crash);
    s.others(master).forEach(s::start);
    s.pass(200, 1_500);
    s.accidents.end(master, true);
    s.pass(0, 500);
    s.start(master);
    s.pass(500, 3_000);
    s.startMonitors();
  }

  /**
   * A promoted replica accepts a few writes and is a replica again after a power cut, because its
   * configuration was not rewritten. Clients are blocked when the former master returns.
   */
  private static void promotionWithoutConfigRewrite(Stage s) {
    SimRedis master = s.master();
    SimRedis next = s.others(master).get(0);
    install(s, SimDisk.Kind.AOF);
    s.stopMonitors();
    s.forgetMonitors();
    s.pass(100, 200); // All replicas receive the master's last write.
    s.kill(master);
    s.accidents.promote(next, false, false);
    s.await(() -> next.data.writes > master.data.writes, 500);
    s.others(master).forEach(s::kill);
    s.pass(0, 500);
    s.others(master).forEach(s::start);
    s.startMonitors();
    s.pass(2_000, 3_000);
    s.start(master);
  }

  /**
   * The new master restarts from an old snapshot, is used for a while and restarts again. The
   * former master returns before or after the second restart. The monitors were stopped during the
   * first restart, so they do not know how much data there was.
   */
  private static void forgottenMaster(Stage s) {
    SimRedis old = s.master();
    install(s, SimDisk.Kind.RDB);
    s.accidents.end(old, true);
    SimRedis next = successor(s, old);
    s.pass(300, 1_500);
    s.stopMonitors();
    s.others(old).forEach(s::kill);
    s.start(next);
    s.startMonitors();
    s.pass(1_500, 3_000);
    if (s.dice.nextInt(3) > 0) {
      s.start(old);
      s.pass(100, 1_500);
    }
    s.accidents.end(next, true);
    s.pass(0, 500);
    s.start(next);
    s.pass(0, 2_000);
    s.start(old);
  }

  /** Waits for a node to replace {@code old} and returns it. Returns {@code old} on timeout. */
  private static SimRedis successor(Stage s, SimRedis old) {
    s.await(() -> s.others(old).stream().anyMatch(SimRedis::master), 3_000);
    return s.others(old).stream().filter(SimRedis::master).findFirst().orElse(old);
  }

  /** Gives each node Redis 7 and a configuration file that contains its current role. */
  private static void install(Stage s, SimDisk.Kind kind) {
    s.install(7, kind);
    s.w.nodes.values().forEach(SimRedis::rewrite);
  }
}
