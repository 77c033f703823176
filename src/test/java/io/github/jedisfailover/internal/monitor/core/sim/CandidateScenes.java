package io.github.jedisfailover.internal.monitor.core.sim;

import java.util.List;

/** Scenarios in which the replicas hold different data when one of them must be promoted. */
final class CandidateScenes {
  static final List<Scene> ALL =
      List.of(
          new Scene("one misses the restart", CandidateScenes::oneMissesTheRestart),
          new Scene("ahead and replaced", CandidateScenes::aheadAndReplaced),
          new Scene("handed over to one that ends", CandidateScenes::switchoverTargetCrashes),
          new Scene("emptied by an upgrade", CandidateScenes::emptiedByAnUpgrade));

  private CandidateScenes() {}

  private static void restart(Stage s, SimRedis node, int longest) {
    s.kill(node);
    s.pass(0, longest);
    s.start(node);
  }

  private static void startLater(Stage s, SimRedis node, int least, int most) {
    s.accidents.later(s.between(least, most), () -> s.start(node));
  }

  /**
   * A replica misses the master's restart and keeps its higher offset under the old replication ID.
   */
  private static void oneMissesTheRestart(Stage s) {
    SimRedis master = s.master();
    List<SimRedis> others = s.others(master);
    if (others.size() < 2) {
      return;
    }
    SimRedis late = others.get(s.dice.nextInt(others.size()));
    master.disk.kind = SimDisk.Kind.AOF;
    master.copyMillis = s.between(300, 2_000);
    s.w.tell("%s does not reach %s", late, master);
    s.w.cut(late.address, master.address, 6_000);
    restart(s, master, 500);
    s.pass(1_000, 4_000);
    s.kill(master);
    startLater(s, master, 2_000, 5_000);
  }

  /**
   * Pauses the master while its replicas lack its last writes. It returns as a replica that needs a
   * full resynchronization.
   *
   * @return whether a replica was promoted and the first master was demoted
   */
  private static boolean isReplacedWhileAhead(Stage s, SimRedis first) {
    List<SimRedis> others = s.others(first);
    if (others.size() < 2) {
      return false;
    }
    s.w.nodes.values().forEach(n -> n.copyMillis = s.between(2_000, 5_000));
    int behind = s.between(5_000, 7_000);
    s.w.tell("no replica reaches %s for %d ms", first, behind);
    others.forEach(n -> s.w.cut(n.address, first.address, behind));
    s.w.runFor(behind);
    s.accidents.freeze(first, 2_000);
    return s.await(() -> others.stream().anyMatch(SimRedis::master), 3_000)
        && s.await(() -> !first.master(), 6_000);
  }

  /** The new master restarts and then crashes, so no running node has the newest replication ID. */
  private static void aheadAndReplaced(Stage s) {
    SimRedis first = s.master();
    if (isReplacedWhileAhead(s, first)) {
      SimRedis next = s.master();
      next.disk.kind = SimDisk.Kind.AOF;
      next.hasFile = true;
      next.rewrite();
      restart(s, next, 300);
      s.pass(400, 1_000);
      s.kill(next);
      startLater(s, next, 5_000, 8_000);
    }
  }

  /**
   * An operator sends {@code FAILOVER} to the new master, and the target crashes soon afterwards.
   */
  private static void switchoverTargetCrashes(Stage s) {
    SimRedis first = s.master();
    if (isReplacedWhileAhead(s, first)) {
      SimRedis next = s.master();
      SimRedis last = s.others(next).stream().filter(n -> n != first).toList().get(0);
      last.data.copyNews(next.data);
      last.lead(SimRedis.Order.PEOPLE, s.w.now);
      s.accidents.follow(next, last.address, false);
      s.pass(100, 800);
      s.kill(last);
      startLater(s, last, 5_000, 8_000);
    }
  }

  /** New monitors find an empty replica and a replica that has restarted with all the data. */
  private static void emptiedByAnUpgrade(Stage s) {
    SimRedis master = s.master();
    List<SimRedis> others = s.others(master);
    if (others.size() < 2) {
      return;
    }
    SimRedis emptied = others.get(0);
    SimRedis full = others.get(1);
    s.stopMonitors();
    s.forgetMonitors();
    s.kill(full);
    s.kill(master);
    master.disk.kind = SimDisk.Kind.AOF;
    master.version++;
    s.w.nodes.values().forEach(n -> n.copyMillis = s.between(300, 500));
    s.start(master);
    s.await(() -> emptied.data.keys() == 0, 4_000);
    s.kill(master);
    s.start(full);
    s.startMonitors();
    startLater(s, master, 4_000, 8_000);
  }
}
