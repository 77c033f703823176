package io.github.jedisfailover.internal.monitor.core.sim;

import java.util.List;
import java.util.Random;

/** Scenarios that affect a whole group, such as power cuts, upgrades and replaced monitors. */
final class GroupLifecycleScenes {
  private static final int DOWN_AFTER = 1_000;

  static final List<Scene> ALL =
      List.of(
          new Scene("relay", GroupLifecycleScenes::relay),
          new Scene("master alone", GroupLifecycleScenes::masterAlone),
          new Scene(
              "empty again as it is replaced", GroupLifecycleScenes::emptyAgainAsItIsReplaced),
          new Scene("power cut", GroupLifecycleScenes::powerCut),
          new Scene("start without master", GroupLifecycleScenes::startWithoutMaster),
          new Scene("new monitors", GroupLifecycleScenes::newMonitors),
          new Scene("upgrade of the master first", GroupLifecycleScenes::upgradeOfTheMasterFirst));

  private GroupLifecycleScenes() {}

  /** Several masters crash in succession, each soon after the previous one has restarted. */
  private static void relay(Stage s) {
    long at = 0;
    for (int i = 2 + s.dice.nextInt(2); i > 0; i--) {
      boolean disk = s.dice.nextInt(4) == 0;
      long away = (s.dice.nextInt(3) == 0 ? 0 : DOWN_AFTER) + s.dice.nextInt(2_500);
      s.accidents.later(at, () -> endMaster(s, away, disk));
      at += away + s.dice.nextInt(3_000);
    }
  }

  private static void endMaster(Stage s, long away, boolean losesDisk) {
    SimRedis master = s.master();
    s.accidents.restart(master, away, losesDisk);
  }

  /** While the replicas are down, the master restarts or another server gets its address. */
  private static void masterAlone(Stage s) {
    SimRedis master = s.master();
    for (SimRedis n : s.others(master)) {
      s.accidents.restart(n, 3_000 + s.dice.nextInt(3_000), s.dice.nextInt(4) == 0);
    }
    long seed = s.dice.nextLong();
    s.accidents.later(
        500 + s.dice.nextInt(2_000),
        () -> {
          Random next = new Random(seed);
          if (next.nextInt(3) == 0) {
            s.accidents.stranger(master, next);
          } else {
            s.accidents.restart(master, next.nextInt(DOWN_AFTER), next.nextBoolean());
          }
        });
    if (s.dice.nextBoolean()) {
      s.accidents.later(6_500 + s.dice.nextInt(2_000), () -> endMaster(s, 4_000, false));
    }
  }

  /**
   * The master returns empty just as a replica is promoted. That replica may already be
   * resynchronizing with it.
   */
  private static void emptyAgainAsItIsReplaced(Stage s) {
    endMaster(s, DOWN_AFTER - 100 + s.dice.nextInt(500), true);
    if (s.dice.nextInt(3) == 0) {
      s.accidents.promote(s.dice);
    }
  }

  private static void powerCut(Stage s) {
    SimRedis master = s.master();
    boolean disk = s.dice.nextBoolean();
    s.accidents.restart(master, s.dice.nextInt(3_000), disk);
    s.others(master).forEach(n -> s.accidents.restart(n, s.dice.nextInt(3_000), false));
  }

  /** The monitors and the master restart. The master usually returns last and without its disk. */
  private static void startWithoutMaster(Stage s) {
    s.accidents.stopMonitors(500 + s.dice.nextInt(1_000), false);
    endMaster(s, 1_500 + s.dice.nextInt(1_500), s.dice.nextInt(3) > 0);
    if (s.dice.nextInt(3) == 0) {
      s.accidents.promote(s.dice);
    }
  }

  /** Monitors start without saved state and may find more than one master. */
  private static void newMonitors(Stage s) {
    s.accidents.promote(s.dice);
    s.accidents.later(
        s.dice.nextInt(3_000), () -> s.accidents.stopMonitors(1_000 + s.dice.nextInt(2_000), true));
    s.accidents.later(
        2_000 + s.dice.nextInt(2_000), () -> endMaster(s, s.dice.nextInt(3_000), false));
  }

  /** The master is upgraded first. Its replicas cannot read its snapshots and become empty. */
  private static void upgradeOfTheMasterFirst(Stage s) {
    SimRedis master = s.master();
    s.accidents.upgrade(master, s.dice);
    for (SimRedis n : s.others(master)) {
      if (s.dice.nextBoolean()) {
        s.accidents.later(
            3_000 + s.dice.nextInt(5_000),
            () -> s.accidents.restart(n, s.dice.nextInt(2_000), false));
      }
    }
    s.accidents.later(4_000 + s.dice.nextInt(5_000), () -> endMaster(s, 3_000, false));
  }
}
