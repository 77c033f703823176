package io.github.jedisfailover.acceptance.election;

import io.github.jedisfailover.acceptance.election.ChaosFault.Trait;
import io.github.jedisfailover.config.Durability;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The plan of one round.
 *
 * @param faults one or two, of which at most one loses a node's data
 * @param gapMillis the time between the faults
 * @param holdMillis how long the faults last at least
 * @param awaitsWrites whether the faults last until a write has succeeded despite them
 * @param snapshot whether the nodes save their data first, so that a restart loads old data
 */
record ChaosRound(
    List<ChaosFault> faults,
    int gapMillis,
    int holdMillis,
    boolean awaitsWrites,
    boolean snapshot) {
  /**
   * Draws a round. Of every ten, the first kills the leader together with the master, the second
   * loses the master's host, the third freezes the master until it is replaced, and the fifth
   * replaces all JVMs. With {@code async}, the fourth loses acknowledged writes.
   */
  static ChaosRound draw(int number, Random random, boolean partitions) {
    boolean snapshot = random.nextInt(4) == 0;
    if (number % 10 == 1) {
      List<ChaosFault> both = List.of(ChaosFault.KILL_LEADER, ChaosFault.KILL_MASTER);
      return new ChaosRound(both, 0, 0, true, snapshot);
    }
    if (number % 10 == 2 && partitions) {
      return new ChaosRound(List.of(ChaosFault.ISOLATE_MASTER), 0, 0, true, snapshot);
    }
    if (number % 10 == 3) {
      return new ChaosRound(List.of(ChaosFault.FREEZE_MASTER), 0, 0, true, snapshot);
    }
    if (number % 10 == 4 && losesWrites(partitions)) {
      List<ChaosFault> crash = List.of(ChaosFault.KILL_MASTER_AHEAD_OF_REPLICAS);
      return new ChaosRound(crash, 0, 0, true, snapshot);
    }
    List<ChaosFault> possible =
        Stream.of(ChaosFault.values())
            .filter(f -> !f.has(Trait.ASYNC_ONLY))
            .filter(f -> partitions || !f.has(Trait.PARTITION))
            .toList();
    List<ChaosFault> faults = new ArrayList<>();
    faults.add(number % 10 == 5 ? ChaosFault.REPLACE_ALL_JVMS : any(possible, f -> true, random));
    if (random.nextInt(5) > 0) {
      // Each pair includes a node, because the leader has nothing to do while all nodes are
      // healthy.
      ChaosFault first = faults.get(0);
      Predicate<ChaosFault> fits =
          f ->
              (first.has(Trait.NODE) || f.has(Trait.NODE))
                  && !(first.has(Trait.LOSES_DATA) && f.has(Trait.LOSES_DATA));
      faults.add(any(possible, fits, random));
      Collections.shuffle(faults, random);
    }
    boolean tolerated =
        faults.stream().noneMatch(f -> f.has(Trait.BLOCKS_WRITES))
            && faults.stream().filter(f -> f.has(Trait.NODE)).count() <= 1;
    int gapMillis = random.nextBoolean() ? 0 : random.nextInt(1_500);
    int holdMillis = random.nextInt(6_000);
    return new ChaosRound(
        faults, gapMillis, holdMillis, random.nextInt(3) > 0 && tolerated, snapshot);
  }

  /** Whether one of every ten rounds loses acknowledged writes. */
  static boolean losesWrites(boolean partitions) {
    return partitions && ChaosApplication.DURABILITY == Durability.ASYNC;
  }

  private static ChaosFault any(List<ChaosFault> all, Predicate<ChaosFault> fits, Random random) {
    List<ChaosFault> fitting = all.stream().filter(fits).toList();
    return fitting.get(random.nextInt(fitting.size()));
  }
}
