package io.github.jedisfailover.internal.monitor.core.sim;

import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Scenarios in which an operator promotes a replica, or a replica changes between its selection and
 * its promotion.
 */
final class PromotionScenes {
  private static final int DOWN_AFTER = 1_000;

  static final List<Scene> ALL =
      List.of(
          new Scene("unwatched", PromotionScenes::promotionWhileMonitorsAreDown),
          new Scene("by people", PromotionScenes::manualSwitchover),
          new Scene("emptied", PromotionScenes::emptied),
          new Scene("restarted", PromotionScenes::restarted));

  /**
   * The time in milliseconds within which all clients must use the new master after a switchover.
   */
  private static final long LONGEST = 5_000;

  private PromotionScenes() {}

  private static SimRedis any(Stage s, List<SimRedis> of) {
    return of.get(s.dice.nextInt(of.size()));
  }

  /**
   * An operator promotes and uses a replica while no monitor runs. The monitors then find two
   * masters.
   */
  private static void promotionWhileMonitorsAreDown(Stage s) {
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
   * An operator's switchover makes the old master a replica. Clients must move to the new master.
   */
  private static void manualSwitchover(Stage s) {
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
   * During a network partition, the master restarts without its disk. One replica reaches it, and
   * has resynchronized with it by the time that the monitors agree to promote that replica.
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
    master.copyMillis = s.dice.nextInt(50); // The master has no data to transfer.
    s.pass(DOWN_AFTER, apart);
    s.start(master);
    if (s.dice.nextBoolean() && await(s, next::master)) {
      s.stopMonitors();
      s.w.clients.byHand = null; // The new master has not been announced yet.
      s.pass(200, 2_000);
      s.startMonitors();
    }
  }

  /** Waits up to two seconds for the condition and checks it every millisecond. */
  private static boolean await(Stage s, BooleanSupplier so) {
    long end = s.w.now + 2_000;
    while (!so.getAsBoolean() && s.w.now < end) {
      s.w.runFor(1);
    }
    return so.getAsBoolean();
  }

  /**
   * A partition delays the monitors' election, and the replica that they choose is paused by then.
   * A supervisor restarts it as a master, from a snapshot.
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
