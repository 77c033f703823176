package io.github.jedisfailover.internal.monitor.core.sim;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * A history of faults that is fixed in advance, so that it is the same under every policy: restarts
 * of single nodes and of all, lost volumes, lagging and disconnected replicas, late nodes, and
 * stopped monitors. The faults are deliberately dense.
 */
final class FaultSchedule {
  private enum Stop {
    CLEAN,
    KILL,
    POWER
  }

  private final SimWorld w;
  private final Accidents accidents;
  private final Random dice;
  private final List<SimRedis> nodes;
  private long time;

  FaultSchedule(SimWorld world, Accidents accidents, Random dice) {
    this.w = world;
    this.accidents = accidents;
    this.dice = dice;
    this.nodes = world.nodeOrder.stream().map(world.nodes::get).toList();
  }

  /** Schedules all faults. No random number is drawn while they happen. */
  void begin() {
    nodes.stream().skip(1).forEach(n -> n.priority = oneOf(100, 100, 100, 100, 10, 10, 0));
    w.tell("priorities: %s", nodes.stream().map(n -> n.priority).toList());
    for (int faults = oneOf(1, 1, 2, 2, 3, 4); faults > 0; faults--) {
      nodes.stream().skip(1).filter(n -> dice.nextInt(10) < 3).forEach(this::degrade);
      time += oneOf(300, 1_000, 3_000, 3_000, 12_000);
      fault(dice.nextBoolean() ? nodes.get(0) : nodes.get(dice.nextInt(nodes.size())));
      if (dice.nextInt(4) == 0) {
        int away = oneOf(300, 2_000, 3_000, 12_000);
        accidents.later(time - oneOf(0, 0, 250), () -> accidents.stopMonitors(away, false));
      }
      time += oneOf(300, 1_500, 5_000, 10_000);
    }
    for (SimRedis node : nodes) {
      for (long at = dice.nextInt(15_000); at < time; at += dice.nextInt(15_000)) {
        w.at(at, () -> snapshot(node));
      }
    }
  }

  private static void snapshot(SimRedis node) {
    if (node.alive) {
      node.disk.save(node.data);
    }
  }

  private void degrade(SimRedis node) {
    int millis = oneOf(1_500, 4_000, 7_000, 15_000);
    boolean lags = dice.nextInt(3) == 0;
    accidents.later(
        time,
        () -> {
          w.tell("%s %s for %d ms", node, lags ? "lags" : "cannot replicate", millis);
          node.copying.degrade(lags, w.now + millis);
        });
    accidents.later(time + millis, () -> {});
  }

  private void fault(SimRedis node) {
    List<SimRedis> order = new ArrayList<>(nodes);
    Collections.shuffle(order, dice);
    Stop stop = Stop.values()[dice.nextInt(Stop.values().length)];
    switch (dice.nextInt(11)) {
      case 0, 1, 2, 3, 4 -> restart(node, time, stop, oneOf(20, 100, 300, 700, 2_000, 7_000));
      case 5, 6, 7 -> {
        int gap = stop == Stop.CLEAN ? oneOf(0, 300) : 0;
        for (int i = 0; i < order.size(); i++) {
          restart(
              order.get(i), time + (long) i * gap, stop, 1_500 + oneOf(0, 0, 0, 300, 1_000, 5_000));
        }
      }
      case 8 -> {
        int millis = oneOf(700, 2_000, 7_000);
        accidents.later(time, () -> accidents.freeze(node, millis));
      }
      case 9 -> accidents.later(time, () -> accidents.removeForGood(node));
      default -> {
        int gap = oneOf(300, 1_000, 4_000);
        for (int i = 0; i < order.size(); i++) {
          restart(order.get(i), time + (long) i * gap, Stop.CLEAN, oneOf(100, 600));
        }
      }
    }
  }

  private void restart(SimRedis node, long at, Stop stop, int away) {
    boolean losesDisk = dice.nextInt(12) == 0;
    int loading = oneOf(0, 0, 0, 400, 1_500);
    accidents.later(
        at,
        () -> {
          if (stop == Stop.POWER && node.alive) {
            Faults.isolate(w, node.address, away); // Nothing resets or refuses connections.
          }
          if (accidents.end(node, stop == Stop.CLEAN) && losesDisk) {
            w.tell("%s loses its disk", node);
            node.loseDisk();
          }
        });
    accidents.later(at + away, () -> accidents.start(node, loading));
  }

  private int oneOf(int... values) {
    return values[dice.nextInt(values.length)];
  }
}
