package io.github.jedisfailover.internal.monitor.core.sim;

import java.util.List;

/** Masters that have lost something when they are started anew, and are used all the same. */
final class JudgedScenes {
  static final List<Scene> ALL =
      List.of(
          new Scene("beside", JudgedScenes::promotedBesideAMasterInUse),
          new Scene("thaw", JudgedScenes::replacedMasterThaws),
          new Scene("doubt", JudgedScenes::upgradeInDoubt),
          new Scene("unwritten", JudgedScenes::promotionThatNoFileTells),
          new Scene("forgotten", JudgedScenes::forgottenMaster));

  private JudgedScenes() {}

  /** By mistake: clients go on with their master, which is started anew and ends soon after. */
  private static void promotedBesideAMasterInUse(Stage s) {
    SimRedis master = s.master();
    List<SimRedis> replicas = s.others(master);
    if (replicas.size() < 2) {
      return; // nobody is left who has more than the promoted one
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

  /** A power cut hits its successor, which has a snapshot of before; it has all but the last. */
  private static void replacedMasterThaws(Stage s) {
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
   * It was used while nobody was there who knew that it had lost something. As soon as somebody is,
   * it is upgraded, and goes on from what it has. One monitor alone cannot replace it before.
   */
  private static void upgradeInDoubt(Stage s) {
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
   * The promoted one takes a write or two, and is a replica again after a power cut. Clients are
   * waiting when the master of before comes back.
   */
  private static void promotionThatNoFileTells(Stage s) {
    SimRedis master = s.master();
    SimRedis next = s.others(master).get(0);
    install(s, SimDisk.Kind.AOF);
    s.stopMonitors();
    s.forgetMonitors();
    s.pass(100, 200); // all replicas have its last write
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
   * It is back when its successor, from a snapshot of before, has been used for a while and was
   * started anew once more. Monitors that were stopped meanwhile do not know how much there was.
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

  /** Who leads instead of {@code old}, as soon as somebody does. */
  private static SimRedis successor(Stage s, SimRedis old) {
    s.await(() -> s.others(old).stream().anyMatch(SimRedis::master), 3_000);
    return s.others(old).stream().filter(SimRedis::master).findFirst().orElse(old);
  }

  /** All are Redis 7, and each has a file that names its master. */
  private static void install(Stage s, SimDisk.Kind kind) {
    s.install(7, kind);
    s.w.nodes.values().forEach(SimRedis::rewrite);
  }
}
