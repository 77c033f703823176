package io.github.jedisfailover.internal.monitor.core.sim;

import java.util.List;

/** What becomes of data that one monitor knows to be kept, and of what people did at night. */
final class KeptScenes {
  static final List<Scene> ALL =
      List.of(
          new Scene("kept starts anew", KeptScenes::keptStartsAnew),
          new Scene("kept is lost", KeptScenes::keptIsLost),
          new Scene("kept is passed over", KeptScenes::keptIsPassedOver),
          new Scene("night", KeptScenes::night));

  private KeptScenes() {}

  /**
   * One monitor alone sees that the master has lost something. It is used all the same, and one
   * replica keeps what it lacks.
   */
  private static SimRedis keep(Stage s, int othersReturnAfter) {
    SimRedis master = s.master();
    s.install(6, SimDisk.Kind.AOF); // its history tells nothing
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
    s.pass(3_300, 3_500); // a bit more than a failover may take
    return s.others(master).stream()
        .filter(n -> Goals.NOBODY.equals(n.masterAddress))
        .reduce((first, last) -> last)
        .orElse(master);
  }

  /** It begins as its file says, and copies the master. */
  private static void keptStartsAnew(Stage s) {
    SimRedis kept = keep(s, 8_000);
    s.pass(500, 1_500);
    restart(s, kept);
    s.pass(1_000, 3_000);
  }

  /** It loses everything as the other one, which had the same, is about to copy the master. */
  private static void keptIsLost(Stage s) {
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

  /** The master dies as soon as all monitors are back. */
  private static void keptIsPassedOver(Stage s) {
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

  /** Nobody watches: a replica is started anew, is made a master, and takes writes. */
  private static void night(Stage s) {
    SimRedis master = s.master();
    SimRedis next = s.others(master).get(0);
    s.install(s.dice.nextBoolean() ? 6 : 7, SimDisk.Kind.RDB);
    next.rewrite();
    if (s.dice.nextBoolean()) { // so that it was the master once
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
