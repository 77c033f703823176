package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs one seed in which a minority of the nodes is away while others restart. It has either one
 * such event, after which writes must resume, or a series with faulty disks and interrupted
 * commits.
 */
final class RestartRun implements RandomRun {
  private static final long FOR_EVER = Long.MAX_VALUE / 4;

  private final ElectionWorld world;
  private final SimClock clock;
  private final ElectionFaults faults;
  private final PartialRecovery recovery;
  private final boolean single;
  private final List<SimNode> away = new ArrayList<>();
  private final Map<SimNode, Runnable> backups = new HashMap<>();
  private int ambushes;

  RestartRun(long seed, StringBuilder story) {
    clock = new SimClock(seed);
    single = seed % 2 == 0;
    Setup setup =
        new Setup(
            clock.oneIn(4) ? 5 : 3,
            clock.oneIn(3) || seed % 5 == 0 || seed % 5 == 2 ? 1 : 0,
            clock.anyOf(List.of(2_000, 4_000)),
            clock.anyOf(List.of(1, 3, 10)),
            NodeData.AOF,
            true,
            true,
            clock.oneIn(2) ? SimConfigFile.ALLOWS : "",
            clock.anyOf(List.of(Setup.Naming.values())));
    world = new ElectionWorld(clock, setup, story);
    // With copies, that setting gives up the guarantee for a series of faults.
    world.promotesUncertain = (single || setup.copies() == 0) && clock.oneIn(3);
    world.chooseDurability(seed);
    faults = new ElectionFaults(world);
    recovery = new PartialRecovery(world);
  }

  @Override
  public ElectionWorld world() {
    return world;
  }

  @Override
  public void playFaults() {
    if (clock.oneIn(4)) {
      clock
          .anyOf(world.nodes)
          .declare(clock.anyOf(List.of("", SimConfigFile.ALLOWS, SimConfigFile.FORBIDS)));
    }
    world.nodes.forEach(node -> node.file.rewriteMillis = clock.anyOf(List.of(0, 10, 50)));
    for (int i = clock.between(1, 2); i > 0; i--) {
      startClient();
    }
    new Ending(world, faults.crashed).awaitHealth();
    clock.run(1_500);
    if (single) {
      playSingleEvent();
    } else {
      playSeries();
    }
    faults.end();
    new Ending(world, faults.crashed).awaitHealthOrOperator();
    world.count(Tally.SIMULATED_MILLIS, clock.now);
  }

  /** What is demanded follows from the injected faults alone, whatever the leader has saved. */
  private void playSingleEvent() {
    NodeData.Write replicated = world.master().data.write();
    clock.run(100);
    chooseMinority(clock.anyOf(world.nodes));
    away.forEach(node -> faults.kill(node, true));
    boolean untouchedFiles =
        world.keepsRoles
            && !world.startsWithoutRole()
            && world.nodes.stream().noneMatch(node -> node.setting.contains(SimConfigFile.ALLOWS));
    if (clock.oneIn(2)
        && (world.copies == 0 || away.size() == 1 || !away.contains(world.master()))) {
      untouchedFiles = false;
      recovery.awaitWrites(present());
      clock.run(clock.between(500, 1_500));
    }
    boolean all = clock.oneIn(3);
    List<SimNode> restarting = all ? present() : List.of(clock.anyOf(present()));
    boolean masterAnswers = !away.contains(world.master());
    boolean promised =
        restarting.stream().noneMatch(node -> node.setting.contains(SimConfigFile.FORBIDS))
            && (masterAnswers || !all || world.promotesUncertain);
    // A missing node may alone have acknowledged writes that the restarted ones have lost.
    boolean attachedIsAway =
        away.stream()
            .anyMatch(node -> world.records.committed.group().attached().contains(node.address));
    boolean waits =
        world.copies > 0
            && !world.promotesUncertain
            && (!masterAnswers
                || restarting.contains(world.master()) && (world.strict || attachedIsAway));
    boolean moves = world.setup.hasNames() && clock.oneIn(2);
    restarting.forEach(node -> faults.kill(node, true));
    for (SimNode node : restarting) {
      clock.run(clock.between(30, 500));
      faults.start(moves ? move(node) : node);
    }
    if (!moves && clock.oneIn(3)) {
      List.copyOf(world.clients).forEach(this::replace);
    }
    if (promised && waits) {
      world.count(Tally.DEMANDED_RECOVERIES, 1);
      recovery.awaitLeader(present());
    } else if (promised) {
      world.count(Tally.DEMANDED_RECOVERIES, 1);
      if (untouchedFiles) {
        recovery.awaitAcknowledgedWrites(present());
      } else {
        recovery.awaitWrites(present());
      }
      world.check(
          world.master().data.has(replicated),
          "WRITES: %s lacks a write that all disks had",
          world.master());
    } else {
      clock.run(7_000);
      world.check(
          world.count(Tally.SAVED_ELECTIONS) == 0, "VOTES: %s must not elect a leader", present());
    }
  }

  private void playSeries() {
    world.rough = clock.oneIn(2);
    world.nodes.forEach(this::damageDisk);
    world.trap = this::mayAmbush;
    world.crashesBeforeRewrite = node -> takesAmbush(6) && restart(node);
    for (int round = clock.between(2, 3); round > 0; round--) {
      ambushes = clock.between(0, 2);
      takeAway(
          clock.oneIn(2) || world.master().removed
              ? clock.anyOf(world.installed())
              : world.master());
      if (clock.oneIn(5)) {
        faults.giveOrder();
      } else if (clock.oneIn(10)) {
        faults.orderPause(clock.oneIn(2));
      }
      clock.run(clock.oneIn(2) ? clock.between(0, 3_000) : 0);
      if (clock.oneIn(6)) {
        present().forEach(this::restart);
      } else if (!clock.oneIn(4)) {
        restartOne();
      }
      clock.run(clock.between(5_000, 9_000));
    }
    ambushes = 0;
    world.rough = false;
    world.nodes.forEach(node -> node.file.rewriteMillis = Math.min(node.file.rewriteMillis, 200));
    clock.run(500);
    world.separate(away);
    if (!recovery.hasLeader(present()) && recovery.mustElect(present())) {
      world.count(Tally.DEMANDED_RECOVERIES, 1);
      recovery.awaitLeader(present());
    }
  }

  private void damageDisk(SimNode node) {
    switch (clock.random.nextInt(16)) {
      case 0, 1, 2, 3 -> node.file.rewriteMillis = clock.between(500, 3_000);
      case 4 -> node.file.failsUntil = clock.now + clock.between(1_000, 15_000);
      case 5 -> node.file.failsUntil = FOR_EVER;
      case 6, 7 -> backups.put(node, node.backUp());
      default -> {}
    }
  }

  private boolean takesAmbush(int odds) {
    boolean takes = ambushes > 0 && odds > 0 && clock.oneIn(odds);
    ambushes -= takes ? 1 : 0;
    return takes;
  }

  private void mayAmbush(SimConnection connection, String command) {
    int odds =
        switch (command) {
          case "MakeMaster", "StepDown" -> 2;
          case "Follow", "MakeReplicaOf" -> 6;
          case "CONFIG SET " + Register.SETTING -> 40;
          default -> 0;
        };
    if (takesAmbush(odds)) {
      clock.after(clock.between(0, 5 * world.setup.latency()), () -> ambush(connection));
    }
  }

  private void ambush(SimConnection connection) {
    if (clock.oneIn(2) && world.clients.contains(connection.client)) {
      replace(connection.client);
    }
    if (!clock.oneIn(4)) {
      takeAway(
          clock.oneIn(2) && !connection.node.removed ? connection.node : clock.anyOf(present()));
    }
    if (!clock.oneIn(3)) {
      restartOne();
    }
  }

  private void chooseMinority(SimNode first) {
    away.clear();
    away.add(first);
    while (away.size() < world.setup.nodes() / 2) {
      away.add(clock.anyOf(present()));
    }
  }

  /**
   * The previous minority returns. The next one crashes, or is cut off with or without a client.
   */
  private void takeAway(SimNode first) {
    chooseMinority(first);
    if (clock.oneIn(2)) {
      replace(clock.anyOf(world.clients));
    }
    present().forEach(faults::start);
    List<Host> side = new ArrayList<>(away);
    if (clock.oneIn(4)) {
      away.stream().filter(node -> node.alive).forEach(node -> faults.kill(node, true));
      side.clear();
    } else if (world.clients.size() > 1 && clock.oneIn(2)) {
      side.add(clock.anyOf(world.leaders().isEmpty() ? world.clients : world.leaders()));
    }
    world.separate(side);
  }

  private void restartOne() {
    restart(clock.anyOf(present()));
  }

  /** Returns whether the node was running. */
  private boolean restart(SimNode node) {
    if (!node.alive) {
      return false;
    }
    faults.kill(node, !clock.oneIn(8));
    Optional.ofNullable(backups.remove(node)).ifPresent(Runnable::run);
    clock.after(
        clock.between(1, 400),
        () -> {
          if (!node.alive && present().contains(node)) {
            faults.start(world.setup.hasNames() && clock.oneIn(4) ? move(node) : node);
          }
        });
    return true;
  }

  private SimNode move(SimNode node) {
    Moves moves = new Moves(world);
    moves.delete(node);
    SimNode next = moves.move(node, world.addVacancy());
    faults.crashed.add(next);
    return next;
  }

  private void replace(SimClient client) {
    client.crash(true);
    startClient();
  }

  private void startClient() {
    world.addClient(world.names(), !clock.oneIn(3));
  }

  private List<SimNode> present() {
    return world.installed().stream().filter(node -> !away.contains(node)).toList();
  }
}
