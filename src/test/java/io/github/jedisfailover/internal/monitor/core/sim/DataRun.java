package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs one sequence of faults under one policy and waits for recovery. Odd seeds play a {@link
 * FaultSchedule}. Even seeds play a {@link Scene} and random faults, which include foreign servers
 * and operator actions.
 */
final class DataRun {
  private static final int LONGEST_END = 90_000;

  final SimWorld w;
  private final DataGoals goals;
  private final boolean recreatesAll;
  private final Set<Verdict> excused = EnumSet.noneOf(Verdict.class);

  DataRun(long seed, Departures departures, boolean names, Story story) {
    w =
        new SimWorld(
            seed, departures, story, DataRun::settings, names && departures.equals(Departures.ALL));
    recreatesAll = names && seed % 7 == 0;
    w.audit.checks = departures.equals(Departures.ALL);
    goals = new DataGoals(w);
  }

  /** One schedule in five runs with the cautious settings. */
  private static MasterSettings settings(long seed, MasterSettings usual) {
    if (seed % 2 == 0) {
      return usual;
    }
    long downAfter = seed % 3 == 0 ? 3_000 : 1_000;
    return usual
        .with(MasterOption.DOWN_AFTER, downAfter)
        .with(MasterOption.FAILOVER_TIMEOUT, 8_000)
        .with(MasterOption.RESTART_GRACE, seed % 5 == 0 ? downAfter : 0)
        .with(MasterOption.PROMOTE_UNCERTAIN, seed % 5 == 0 ? 1 : 0);
  }

  DataRun play() {
    SimInstallation.of(w);
    w.faults = w.random.nextInt(5) == 0;
    w.tell("%s; messages are %s", w.settings, w.faults ? "lost and delayed" : "delivered");
    Random dice = new Random(w.random.nextLong());
    // After a few seconds, each monitor has saved its state.
    w.runFor(dice.nextInt(10) == 0 ? 1_500 : 5_000);
    Accidents accidents = new Accidents(w);
    if (recreatesAll) {
      recreateAll(accidents);
    }
    if (w.seed % 2 == 0) {
      playAccidents(accidents, dice);
    } else {
      new FaultSchedule(w, accidents, dice).begin();
    }
    while (accidents.busyUntil > w.now) { // A fault may schedule another fault.
      w.runFor(accidents.busyUntil - w.now);
    }
    accidents.end();
    for (long limit = w.now + LONGEST_END;
        !(goals.whole() && w.names.problem().isEmpty()) && w.now < limit; ) {
      w.runFor(500);
    }
    w.invariants.check(goals.master() == null || w.names.problem().isEmpty(), w.names.problem());
    return this;
  }

  /**
   * All nodes restart from their AOFs, and the master has stopped last. In half of these runs, the
   * monitors keep running with their DNS caches.
   */
  private void recreateAll(Accidents accidents) {
    w.runFor(3_500);
    List<SimRedis> nodes = w.nodeOrder.stream().map(w.nodes::get).toList();
    SimRedis master = goals.master();
    if (master == null) {
      return;
    }
    nodes.forEach(node -> node.disk.kind = SimDisk.Kind.AOF);
    nodes.stream().filter(node -> node != master).forEach(node -> accidents.end(node, true));
    w.runFor(1_500);
    DataSet last = master.data.copy();
    accidents.end(master, true);
    boolean keepsCaches = w.seed / 14 % 2 == 1;
    if (!keepsCaches) {
      accidents.stopMonitors(2_100, false);
    }
    nodes.forEach(node -> accidents.start(node, 0));
    boolean confused = false;
    for (long end = w.now + 12_000;
        w.now < end || goals.master() == null && w.now < end + 30_000; ) {
      confused |= w.names.leadsToAnotherNode(master);
      w.runFor(100);
    }
    SimRedis next = goals.master();
    if (!w.audit.checks || next != null && last.in(next.data) == last.writes) {
      return;
    }
    boolean late = master.foundAt - master.endedAt >= w.settings.downAfterMillis() - 100;
    w.invariants.check(
        keepsCaches && next != null && (confused || late),
        "the master " + next + " lacks writes on the last master's disk");
    excused.add(confused ? Verdict.OUTDATED_DNS : Verdict.MASTER_FOUND_LATE);
  }

  private void playAccidents(Accidents accidents, Random dice) {
    w.audit.operatorWrites = true;
    int many = 1 + dice.nextInt(3);
    if (Scene.play(w, accidents, new Random(dice.nextLong()))) {
      w.runFor(dice.nextInt(8_000));
      many--;
    }
    for (int i = 0; i < many; i++) {
      accidents.one(new Random(w.seed * 31 + i));
      w.runFor(100 + dice.nextInt(4_000));
    }
  }

  /** The documented limits that have excused a failed check in this run. */
  Set<Verdict> exemptions() {
    Set<Verdict> all = EnumSet.copyOf(excused);
    all.addAll(w.audit.exceptions);
    all.addAll(w.names.mistakes);
    return all;
  }

  boolean needsOperator() {
    return !goals.whole();
  }

  /**
   * Returns the acknowledged writes that the master lacks. If there is no master, the running node
   * that lacks the fewest is used.
   */
  BitSet lost() {
    SimRedis master = goals.master();
    Stream<SimRedis> holders = master == null ? w.nodes.values().stream() : Stream.of(master);
    return holders
        .filter(n -> n.alive)
        .map(this::lostAt)
        .min(Comparator.comparingInt(BitSet::cardinality))
        .orElse(w.audit.acknowledged);
  }

  private BitSet lostAt(SimRedis node) {
    BitSet lost = (BitSet) w.audit.acknowledged.clone();
    lost.andNot(node.data.ids());
    return lost;
  }

  /** Compares this run with the run of the same seed under Sentinel's policy. */
  Verdict comparedWith(DataRun sentinel) {
    if (needsOperator()) {
      w.invariants.check(goals.told(), "an operator is needed, and the monitors do not report it");
    }
    if (needsOperator() && !sentinel.needsOperator()) {
      return excuseForOperator();
    }
    BitSet lost = lost();
    int theirs = sentinel.lost().cardinality();
    if (lost.cardinality() <= theirs) {
      boolean same = lost.cardinality() == theirs && needsOperator() == sentinel.needsOperator();
      boolean earned = w.audit.gained || needsOperator() != sentinel.needsOperator();
      return same ? Verdict.SAME : earned ? Verdict.BETTER : Verdict.BETTER_BY_CHANCE;
    }
    if (!w.audit.exceptions.isEmpty()) {
      return w.audit.exceptions.get(0);
    }
    if (!exemptions().isEmpty()) {
      return exemptions().iterator().next();
    }
    BitSet acknowledgedByBoth = (BitSet) lost.clone();
    acknowledgedByBoth.and(sentinel.w.audit.acknowledged);
    return acknowledgedByBoth.cardinality() <= theirs ? Verdict.SERVED_SOONER : Verdict.CHANCE;
  }

  private Verdict excuseForOperator() {
    if (goals.master() != null) {
      return Verdict.LEFT_ALONE;
    }
    List<SimMonitor> waiting = w.monitors.stream().filter(m -> m.master() == null).toList();
    if (!waiting.isEmpty() && waiting.stream().allMatch(m -> m.disk == null)) {
      long mostAgreeing =
          w.nodeOrder.stream()
              .mapToLong(node -> w.monitors.stream().filter(m -> node.equals(m.master())).count())
              .max()
              .orElse(0);
      w.invariants.check(
          mostAgreeing <= w.monitors.size() / 2, "a monitor ignores the master of a majority");
      return Verdict.NO_STATE;
    }
    SimMonitor monitor = w.monitors.get(0);
    SimRedis recorded = w.audit.masterAt(monitor.master());
    w.invariants.check(recorded != null, "a monitor with state names no master");
    SimRedis theirs =
        recorded.alive && recorded.master()
            ? recorded
            : SentinelChoice.among(w, recorded, monitor, w.now - recorded.endedAt, null)
                .orElse(null);
    if (theirs == null) {
      return Verdict.NO_CANDIDATE;
    }
    SimRedis source = theirs.copying.up ? w.nodes.get(theirs.masterAddress) : null;
    if (source != null && source.foreign) {
      return Verdict
          .COPIED_STRANGER; // Sentinel would promote a copy of another application's data.
    }
    if (recorded.removed
        && !recorded.address.equals(monitor.master())
        && recorded.address.equals(theirs.masterAddress)) {
      return Verdict.MOVED_MASTER_GONE;
    }
    boolean empty =
        theirs.data.keys(w.now) == 0
            && !w.settings.text(MasterOption.PROMOTE_UNCERTAIN).equals("1");
    w.invariants.check(empty, "an operator is needed where Sentinel would use " + theirs);
    return Verdict.GUARD;
  }

  String describe() {
    return goals.describe();
  }
}
