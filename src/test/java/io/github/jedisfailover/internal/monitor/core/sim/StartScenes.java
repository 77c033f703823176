package io.github.jedisfailover.internal.monitor.core.sim;

import java.util.List;
import java.util.function.BooleanSupplier;

/** What monitors find when they are started: each of them may find another master. */
final class StartScenes {
  static final List<Scene> ALL =
      List.of(
          new Scene("missed election", StartScenes::missedElection),
          new Scene("away at an election", StartScenes::awayAtAnElection),
          new Scene("stale state", StartScenes::staleState),
          new Scene("disagreement", StartScenes::disagreement),
          new Scene("branch", StartScenes::branch));

  /** From the start of a voter to the word of the others, who say hello every two seconds. */
  private static final long OTHERS_SAY = 4_000;

  private static final long REPLACED = 5_000;

  private StartScenes() {}

  /**
   * A voter was away when a master was elected, and all were when that one was started anew with
   * less: the voter hears of the election only.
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
   * A frozen master is replaced by a process that is younger than a minute while one voter is
   * started anew. What it hears of the other voters is enough: its clients do not wait.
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
    boolean taken = s.await(used, OTHERS_SAY);
    boolean left = s.await(() -> !used.getAsBoolean(), old.frozenUntil - s.w.now + OTHERS_SAY);
    s.expect(
        taken && !left, "clients wait for a voter that was away when their master was elected");
  }

  /**
   * A frozen master was replaced while one voter was away, and thaws while only that one is there,
   * with its state of before.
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
   * People have promoted a replica beside the master, and new monitors can reach one of the two
   * each: they begin with different ones.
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
      s.killWithDisk(old); // what it had is left at its replicas only
      s.accidents.later(s.between(3_000, 7_000), () -> s.start(old));
    } else {
      Faults.isolate(s.w, old.address, s.between(2_000, 6_000));
    }
    s.pass(100, 1_000);
    s.startMonitors();
  }

  /**
   * While a master was down people have promoted another one, and the rest copies that: the first
   * one is the only master that new monitors find, until the other is started anew.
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
    s.kill(replica); // its file names the next master from now on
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
