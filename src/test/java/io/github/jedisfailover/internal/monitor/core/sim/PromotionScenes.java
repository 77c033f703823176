package io.github.jedisfailover.internal.monitor.core.sim;

import java.util.List;
import java.util.function.BooleanSupplier;

/** Replicas that become masters by people, or are not any more what they were when chosen. */
final class PromotionScenes {
  private static final int DOWN_AFTER = 1_000;

  static final List<Scene> ALL =
      List.of(
          new Scene("unwatched", PromotionScenes::whileNobodyWatches),
          new Scene("by people", PromotionScenes::byPeople),
          new Scene("emptied", PromotionScenes::emptied),
          new Scene("restarted", PromotionScenes::restarted));

  /** Until all write to a master that was changed in order. */
  private static final long LONGEST = 5_000;

  private PromotionScenes() {}

  private static SimRedis any(Stage s, List<SimRedis> of) {
    return of.get(s.dice.nextInt(of.size()));
  }

  /** People use a replica that they have promoted, and the old master is there too. */
  private static void whileNobodyWatches(Stage s) {
    SimRedis old = s.master();
    SimRedis next = any(s, s.others(old));
    s.stopMonitors();
    if (s.dice.nextBoolean()) {
      s.kill(old);
    }
    s.pass(100, 2_000);
    s.accidents.promote(next, s.dice.nextBoolean(), s.dice.nextBoolean());
    s.pass(500, 8_000);
    s.start(old);
    s.pass(0, 1_000);
    s.startMonitors();
  }

  /**
   * As operators and scripts do it: the old master is made a replica, and clients are to follow.
   */
  private static void byPeople(Stage s) {
    SimRedis old = s.master();
    SimRedis next = any(s, s.others(old));
    if (!next.copying.up || s.w.faults) {
      return;
    }
    s.accidents.handOver(next);
    boolean taken =
        s.await(
            () -> s.w.monitors.stream().allMatch(m -> next.address.equals(m.master())), LONGEST);
    s.expect(taken, "clients do not follow a master that people have changed");
  }

  /**
   * The network breaks, and the master comes back without its disk. One replica reaches it, and has
   * copied it when the voters agree at last that this one is to lead.
   */
  private static void emptied(Stage s) {
    SimRedis master = s.master();
    List<SimRedis> others = s.others(master);
    if (others.size() < 2) {
      return;
    }
    SimRedis next = others.get(0);
    int apart = DOWN_AFTER + s.between(300, 700);
    separate(s, apart);
    s.w.tell("only %s reaches %s", next, master);
    s.w.cut(others.get(1).address, master.address, 9_000);
    s.w.monitors.forEach(m -> s.w.cut(m.address, master.address, 9_000));
    s.killWithDisk(master);
    master.copyMillis = s.dice.nextInt(50); // there is nothing to copy
    s.pass(DOWN_AFTER, apart);
    s.start(master);
    if (s.dice.nextBoolean() && await(s, next::master)) {
      s.stopMonitors();
      s.w.clients.byHand = null; // nobody was told of it yet
      s.pass(200, 2_000);
      s.startMonitors();
    }
  }

  /** To the millisecond. */
  private static boolean await(Stage s, BooleanSupplier so) {
    long end = s.w.now + 2_000;
    while (!so.getAsBoolean() && s.w.now < end) {
      s.w.runFor(1);
    }
    return so.getAsBoolean();
  }

  /**
   * The voters agree late, as their network is slow, and the one that they choose hangs by then.
   * Whoever looks after it starts it anew, as a master, from a snapshot.
   */
  private static void restarted(Stage s) {
    SimRedis master = s.master();
    List<SimRedis> others = s.others(master);
    if (others.size() < 2) {
      return;
    }
    SimRedis next = others.get(0);
    next.hasFile = false;
    next.forgetMaster();
    next.disk.kind = SimDisk.Kind.RDB;
    next.disk.save(next.data);
    s.pass(100, 1_000);
    s.kill(master);
    int apart = DOWN_AFTER + s.between(100, 400);
    separate(s, apart);
    s.pass(DOWN_AFTER + 50, DOWN_AFTER + 100);
    s.accidents.freeze(next, 3_000);
    s.pass(apart - DOWN_AFTER, apart - DOWN_AFTER + 500);
    s.kill(next);
    s.pass(0, 100);
    s.start(next);
  }

  private static void separate(Stage s, int millis) {
    s.w.tell("monitors do not reach each other for %d ms", millis);
    for (SimMonitor m : s.w.monitors) {
      s.w.monitors.forEach(o -> s.w.cut(m.address, o.address, millis));
    }
  }
}
