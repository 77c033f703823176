package io.github.jedisfailover.internal.monitor.core.sim;

import java.util.List;
import java.util.function.BooleanSupplier;

/** Scenarios in which monitors may find different masters when they start. */
final class StartScenes {
  static final List<Scene> ALL =
      List.of(
          new Scene("missed election", StartScenes::missedElection),
          new Scene("away at an election", StartScenes::awayAtAnElection),
          new Scene("stale state", StartScenes::staleState),
          new Scene("disagreement", StartScenes::disagreement),
          new Scene("branch", StartScenes::branch));

  /**
   * The time that a starting monitor gets to receive hello messages, which are sent every two
   * seconds.
   */
  private static final long HELLO_WAIT_MILLIS = 4_000;

  private static final long REPLACED = 5_000;

  private StartScenes() {}

  /**
   * One monitor is down during a failover, and all are down when the new master restarts with data
   * loss. That monitor learns only of the failover.
   */
  private static void missedElection(Stage s) {
    SimRedis old = s.master();
    old.disk.kind = SimDisk.Kind.AOF;
    old.copyMillis = 5_000;
    SimRedis next = s.others(old).get(0);
    s.others(old).forEach(StartScenes::keepsItsRole);
    next.copyMillis = 400;
    SimMonitor late = s.w.monitors.get(s.dice.nextInt(s.w.monitors.size()));
    s.w.tell("%s is stopped", late);
    s.w.crash(late);
    s.others(next).forEach(s::kill);
    if (!s.await(next::master, 8_000)) {
      return;
    }
    s.pass(100, 1_500);
    s.stopMonitors();
    s.kill(next);
    s.start(next);
    s.pass(3_000, 4_000);
    s.others(next).forEach(s::start);
    if (s.w.random.nextBoolean()) {
      s.w.tell("%s has lost its memory", late);
      late.disk = null;
    }
    s.accidents.start(late);
    s.pass(100, 1_500);
    s.startMonitors();
  }

  /**
   * While one monitor restarts, a paused master is replaced by a process that is less than a minute
   * old. The monitor must accept the new master from the other monitors' messages, so that its
   * clients do not stay blocked.
   */
  private static void awayAtAnElection(Stage s) {
    SimRedis old = s.master();
    SimMonitor late = s.w.monitors.get(s.dice.nextInt(s.w.monitors.size()));
    s.install(s.between(6, 7), SimDisk.Kind.RDB);
    s.others(old).forEach(n -> n.disk.save(n.data));
    s.others(old).forEach(s::kill);
    s.pass(0, 300);
    s.others(old).forEach(s::start);
    boolean fed = s.await(() -> s.others(old).stream().allMatch(n -> n.copying.up), 8_000);
    if (!fed || s.w.faults) {
      return;
    }
    s.pass(500, 2_500);
    s.accidents.freeze(old, s.between(6_000, 9_000));
    s.pass(0, 1_000);
    s.w.tell("%s is stopped", late);
    s.w.crash(late);
    if (!s.await(() -> s.others(old).stream().anyMatch(SimRedis::master), REPLACED)) {
      return;
    }
    SimRedis next = s.others(old).stream().filter(SimRedis::master).findFirst().orElseThrow();
    s.pass(0, 500);
    s.accidents.start(late);
    BooleanSupplier used = () -> next.address.equals(late.master()) && late.admits(next);
    boolean taken = s.await(used, HELLO_WAIT_MILLIS);
    boolean left =
        s.await(() -> !used.getAsBoolean(), old.frozenUntil - s.w.now + HELLO_WAIT_MILLIS);
    s.expect(
        taken && !left, "clients wait for a voter that was away when their master was elected");
  }

  /**
   * A paused master is replaced while one monitor is down. It resumes while only that monitor runs,
   * with stale state.
   */
  private static void staleState(Stage s) {
    SimRedis old = s.master();
    SimMonitor late = s.w.monitors.get(s.dice.nextInt(s.w.monitors.size()));
    s.w.tell("%s is stopped", late);
    s.w.crash(late);
    s.accidents.freeze(old, 60_000);
    boolean replaced = s.await(() -> s.others(old).stream().anyMatch(SimRedis::master), REPLACED);
    s.pass(0, 500);
    s.stopMonitors();
    old.frozenUntil = s.w.now;
    if (replaced) {
      s.accidents.start(late);
      s.pass(1_000, 4_000);
    }
    s.startMonitors();
    s.pass(500, 2_000);
  }

  /**
   * An operator has promoted a replica while the master still runs. Each new monitor reaches only
   * one of the two, so the monitors start with different masters.
   */
  private static void disagreement(Stage s) {
    SimRedis old = s.master();
    SimRedis next = s.others(old).get(0);
    next.hasFile = true;
    next.disk.kind = SimDisk.Kind.AOF;
    boolean crash = s.dice.nextBoolean();
    s.stopMonitors();
    s.forgetMonitors();
    s.accidents.promote(next, false, true);
    s.pass(1_000, 3_000);
    if (crash) {
      s.kill(next);
    } else {
      Faults.isolate(s.w, next.address, 1_000);
    }
    s.accidents.start(s.w.monitors.get(0));
    s.pass(1_000, 2_000);
    s.start(next);
    s.pass(3_000, 4_000);
    if (crash) {
      s.killWithDisk(old); // Only its replicas still have its data.
      s.accidents.later(s.between(3_000, 7_000), () -> s.start(old));
    } else {
      Faults.isolate(s.w, old.address, s.between(2_000, 6_000));
    }
    s.pass(100, 1_000);
    s.startMonitors();
  }

  /**
   * While the master is down, an operator promotes a replica and points the other replicas at it.
   * New monitors find only the former master until the promoted node restarts.
   */
  private static void branch(Stage s) {
    SimRedis old = s.master();
    if (s.others(old).size() < 2) {
      return;
    }
    SimRedis next = s.others(old).get(0);
    SimRedis replica = s.others(old).get(1);
    s.others(old).forEach(StartScenes::keepsItsRole);
    old.disk.kind = SimDisk.Kind.AOF;
    s.stopMonitors();
    s.forgetMonitors();
    s.kill(old);
    s.accidents.promote(next, true, true);
    s.kill(replica); // Its configuration file now names the new master.
    s.start(replica);
    s.await(() -> replica.copying.up, 8_000);
    s.pass(500, 2_000);
    s.start(old);
    s.kill(next);
    s.startMonitors();
    s.pass(1_500, 3_000);
    s.start(next);
  }

  private static void keepsItsRole(SimRedis node) {
    node.hasFile = true;
    node.disk.kind = SimDisk.Kind.RDB;
  }
}
