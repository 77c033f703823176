package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Random;

/**
 * Runs one seed for a group that requires replica acknowledgements. It injects faults, waits for
 * recovery and then checks the data.
 */
final class CopiesRun {
  /** The limits that excuse a run from ending with a master that has all acknowledged writes. */
  enum Exemption {
    /** A {@link Loss#ALL_HOLDERS_RESTARTED}. */
    LOSS_AFTER_RESTARTS,
    /** A {@link Loss#OVERWRITTEN_BY_RESTARTED_MASTER}. */
    LOSS_BY_FIXED_ROLES,
    /**
     * With {@code whenUncertain: strict}, too few replicas can prove that they have the writes, so
     * the monitors wait for settle.
     */
    OPERATOR,
    /** The master crashed after an election, before a counted replica had caught up again. */
    OPERATOR_AFTER_ONE_CRASH,
    /** The master and each replica that had acknowledged a write lost it in a crash. */
    WRITES_ON_NO_NODE
  }

  private static final int LONGEST_END = 60_000;
  private final SimWorld w;
  private final boolean calm;
  private boolean leftToPeople;
  private boolean afterOneCrash;
  private boolean writesOnNoNode;

  /** The permanently removed node, or {@code null} if there is none. */
  private SimRedis removed;

  /**
   * @param calm whether the group recovers from each fault before the next one is injected
   */
  private CopiesRun(long seed, boolean calm, Story story, SimWorld.Settings settings) {
    this.calm = calm;
    w = SimWorld.counting(seed, seed % 4 == 0 ? 2 : 1, story, settings);
    w.tell("%s", w.settings);
    if (w.settings.copies() == 0) {
      w.copies.requestDefault();
    }
  }

  /** Most seeds leave {@code copies} unset, and some have {@code whenUncertain: strict}. */
  private static MasterSettings settings(long seed, MasterSettings usual) {
    return usual
        .with(MasterOption.COPIES, seed % 5 < 3 ? 0 : usual.copies())
        .with(MasterOption.STRICT, seed % 7 < 2 ? 1 : 0);
  }

  static CopiesRun of(long seed, boolean calm) {
    return new CopiesRun(seed, calm, null, CopiesRun::settings);
  }

  /** A run with an explicit {@code copies} and {@code whenUncertain: strict}, whatever the seed. */
  static CopiesRun strict(long seed) {
    return new CopiesRun(seed, false, null, (any, usual) -> usual.with(MasterOption.STRICT, 1));
  }

  /** Repeats the run and returns a readable trace. */
  static String story(long seed, boolean calm) {
    Story story = new Story();
    CopiesRun run = new CopiesRun(seed, calm, story, CopiesRun::settings);
    String failure = run.failure();
    return "seed " + seed + ": " + failure + "\n" + story + new DataGoals(run.w).describe();
  }

  /** Runs the simulation and returns the failure message, or {@code null} if it passes. */
  String failure() {
    try {
      play();
      return null;
    } catch (AssertionError | RuntimeException e) {
      return String.valueOf(e.getMessage());
    }
  }

  private void play() {
    SimInstallation.of(w);
    w.nodes.values().forEach(SimRedis::startsAsNobodysReplica);
    w.copies.acceptsLosses = !calm && !w.settings.isStrict();
    // Without the delay of Redis 7.0, the monitors can be too late even for a single restart.
    boolean delayed = w.nodes.values().stream().allMatch(n -> n.copyMillis > 4_000);
    if (!w.settings.isStrict() && w.seed % 3 == 0 && (delayed || !calm)) {
      boolean rewritable = w.random.nextBoolean();
      w.tell("the servers start with their %s roles", rewritable ? "saved" : "first");
      w.nodes.values().forEach(node -> node.startsWithItsRole(rewritable));
    }
    w.faults = !calm && w.random.nextBoolean();
    w.runFor(6_000);
    Accidents accidents = new Accidents(w);
    if (!calm && w.random.nextInt(8) == 0) {
      onlyTheNewestReplicaAcknowledges(accidents);
    }
    int many = 1 + w.random.nextInt(5);
    for (int i = 0; i < many; i++) {
      one(accidents, new Random(w.seed * 31 + i));
      if (calm) {
        awaitWhole(accidents);
        continue;
      }
      w.runFor(w.random.nextBoolean() ? w.random.nextInt(300) : w.random.nextInt(6_000));
    }
    while (accidents.busyUntil > w.now) {
      w.runFor(accidents.busyUntil - w.now);
    }
    accidents.end();
    settle();
  }

  /**
   * A replaced master returns and is the only replica that acknowledges some writes. A partitioned
   * monitor does not learn that it has rejoined. Then this replica and the new master are both
   * unavailable for a while.
   */
  private void onlyTheNewestReplicaAcknowledges(Accidents accidents) {
    SimRedis newest = accidents.master(w.nodes.get(w.nodeOrder.get(0)));
    accidents.restart(newest, 1_500, false);
    w.runFor(1_500 + w.random.nextInt(300));
    SimMonitor away = w.monitors.get(w.random.nextInt(w.monitors.size()));
    Faults.isolate(w, away.address, 9_000);
    for (int i = 0; i < 800 && !newest.copying.up; i++) {
      w.runFor(10);
    }
    SimRedis master = accidents.master(newest);
    w.nodes.values().stream()
        .filter(n -> n != master && n != newest)
        .forEach(n -> accidents.freeze(n, 300 + w.random.nextInt(1_500)));
    w.runFor(150 + w.random.nextInt(200));
    accidents.freeze(newest, 6_000);
    w.mendAll();
    accidents.restart(master, 5_000, false);
    w.runFor(w.random.nextInt(4_000));
  }

  /**
   * A supervisor restarts the master at once, as a master, and its append-only file lacks the last
   * writes. If those writes created no keys, INFO does not show the loss.
   */
  void masterReturnsWithoutItsLastWrites() {
    Stage stage = new Stage(w, new Accidents(w), w.random);
    stage.install(7, SimDisk.Kind.AOF);
    w.faults = false;
    w.runFor(6_000);
    SimRedis master = stage.master();
    stage.kill(master);
    master.forgetMaster();
    master.data.writes -= stage.between(10, 50);
    stage.pass(1, 20);
    stage.start(master);
    w.runFor(2_000);
    settle();
  }

  /**
   * The only replica that has acknowledged some writes is removed permanently. An operator sends
   * {@code SENTINEL RESET} to the monitors, and then the master crashes. If {@code calm} is set,
   * the monitors have time to complete the reset before the crash.
   */
  void replicaIsRemoved() {
    SimInstallation.of(w);
    w.faults = false;
    w.runFor(6_000);
    Accidents accidents = new Accidents(w);
    SimRedis master = w.nodes.get(w.nodeOrder.get(0));
    removed = w.nodes.get(w.nodeOrder.get(1));
    int behind = 300 + w.random.nextInt(3_000);
    w.nodeOrder.stream().skip(2).forEach(other -> w.cut(master.address, other, behind));
    w.runFor(250);
    accidents.end(removed, false);
    for (SimMonitor m : w.monitors) {
      w.runFor(w.random.nextInt(calm ? 15_000 : 500));
      w.tell("people give SENTINEL RESET to %s", m);
      w.input(m, m.life, new CoreInput.Operator(0, new Order.Reset(List.of(SimWorld.GROUP))));
    }
    w.runFor(calm ? 15_000 : w.random.nextInt(3_000));
    accidents.restart(master, 5_000, false);
    w.runFor(5_000);
    settle();
  }

  private void awaitWhole(Accidents accidents) {
    w.runFor(Math.max(0, accidents.busyUntil - w.now) + 1_000);
    long limit = w.now + LONGEST_END;
    while (!whole()) {
      w.invariants.check(w.now < limit, "one fault has left the group without a master");
      w.runFor(500);
    }
    w.runFor(2_000); // The monitors learn which replicas have caught up.
  }

  private void one(Accidents accidents, Random dice) {
    SimRedis any = w.nodes.get(w.nodeOrder.get(dice.nextInt(w.nodeOrder.size())));
    SimRedis master = accidents.master(any);
    SimMonitor monitor = w.monitors.get(dice.nextInt(w.monitors.size()));
    int millis = 200 + dice.nextInt(dice.nextBoolean() ? 1_500 : 8_000);
    switch (dice.nextInt(calm ? 9 : 10)) {
      case 0, 1, 2 -> accidents.restart(master, dice.nextBoolean() ? 20 : millis, false);
      case 3 -> accidents.restart(any, millis, dice.nextInt(4) == 0);
      case 4 -> accidents.freeze(any, millis);
      case 5 -> accidents.freeze(master, millis);
      case 6 -> Faults.isolate(w, any.address, millis);
      case 7 -> Faults.isolate(w, master.address, millis);
      case 8 -> {
        w.tell("%s stands still for %d ms", monitor, millis);
        monitor.stalledUntil = w.now + millis;
      }
      default -> Faults.split(w, dice);
    }
  }

  private void settle() {
    long limit = w.now + LONGEST_END;
    while (!whole()) {
      if (w.now >= limit) {
        leftToPeople = new DataGoals(w).told();
        w.invariants.check(leftToPeople, "no master for all, and people are not told why");
        checkOperatorIsNeeded();
        return;
      }
      w.runFor(500);
    }
    SimRedis master = w.nodes.get(w.monitors.get(0).master());
    long before = w.copies.confirmations;
    for (limit = w.now + LONGEST_END; w.copies.confirmations == before; w.runFor(200)) {
      w.invariants.check(w.now < limit, "no write is acknowledged");
    }
    w.invariants.check(w.copies.areAllIn(master), "the last master lacks confirmed writes");
  }

  /**
   * While all nodes answer, only {@code whenUncertain: strict} needs an operator. It does so only
   * after several crashes, or after a crash that follows an election. The acknowledged writes must
   * then still exist.
   */
  private void checkOperatorIsNeeded() {
    w.invariants.check(
        w.settings.isStrict() || removed != null,
        "an operator is needed, although all nodes answer");
    int crashes = w.nodes.values().stream().mapToInt(n -> n.incarnation).sum();
    crashes += removed == null ? 0 : 1;
    afterOneCrash = crashes == 1 && w.monitors.stream().anyMatch(m -> m.masterEpoch() > 0);
    w.invariants.check(crashes > 1 || afterOneCrash, "an operator is needed after too few faults");
    writesOnNoNode = w.nodes.values().stream().noneMatch(w.copies::areAllIn);
    w.invariants.check(
        !writesOnNoNode || w.copies.areLostOnlyInCrashes(), "no node has all confirmed writes");
  }

  /** Whether all clients write to one master and the other nodes replicate from it. */
  private boolean whole() {
    NodeAddress first = w.monitors.get(0).master();
    SimRedis master = first == null ? null : w.nodes.get(first);
    return master != null
        && master.master()
        && w.monitors.stream().allMatch(m -> first.equals(m.master()) && m.admits(master))
        && w.nodes.values().stream()
            .filter(n -> n != removed)
            .allMatch(n -> n == master || first.equals(n.masterAddress) && n.copying.up);
  }

  long confirmations() {
    return w.copies.confirmations;
  }

  int promotions() {
    return w.copies.promotions;
  }

  boolean needed(Exemption exemption) {
    return switch (exemption) {
      case LOSS_AFTER_RESTARTS -> w.copies.losses.contains(Loss.ALL_HOLDERS_RESTARTED);
      case LOSS_BY_FIXED_ROLES -> w.copies.losses.contains(Loss.OVERWRITTEN_BY_RESTARTED_MASTER);
      case OPERATOR -> leftToPeople;
      case OPERATOR_AFTER_ONE_CRASH -> afterOneCrash;
      case WRITES_ON_NO_NODE -> writesOnNoNode;
    };
  }

  boolean leftToPeople() {
    return leftToPeople;
  }
}
