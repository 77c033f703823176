package io.github.jedisfailover.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Everything that a seed determines, except for the programs, which are drawn as they run. */
record Scenario(long seed, Setup setup, List<Phase> phases, List<Trial> trials) {

  /** The seeds from this one on use node election, except for the first million with a cache. */
  private static final long FIRST_ELECTION_SEED = 1_000_000;

  private static final long FIRST_CACHE_SEED = 2_000_000;

  private static final long FIRST_TRIAL_SEED = 4_000_000;

  private static final long FIRST_SLOW_SERVER_SEED = 5_000_000;

  private static final long FIRST_INTERRUPT_SEED = 6_000_000;
  static final long FIRST_AS_POOL_SEED = 7_000_000;

  static Scenario draw(long seed) {
    long range = rangeOf(seed);
    if (range >= FIRST_INTERRUPT_SEED) {
      return drawWithInterrupts(seed);
    }
    if (range >= FIRST_SLOW_SERVER_SEED) {
      return drawWithSlowServers(seed);
    }
    if (range >= FIRST_TRIAL_SEED) {
      return drawWithTrials(seed);
    }
    boolean hasCache = range >= FIRST_CACHE_SEED;
    boolean nodeElection = (hasCache ? range - FIRST_CACHE_SEED : range) >= FIRST_ELECTION_SEED;
    Setup plain = Setup.draw(seed, nodeElection);
    Setup setup = hasCache ? plain.withCache(new Draw(seed, 5)) : plain;
    int count =
        switch (setup.conditions()) {
          case CALM, FAILOVERS -> 2;
          case PLANNED, TRANSIENT -> 3;
        };

    return new Scenario(
        seed,
        setup,
        IntStream.range(0, count)
            .mapToObj(n -> Phase.draw(n, setup, new Draw(seed, 1, n)))
            .toList(),
        List.of());
  }

  /**
   * Returns a number in the range that decides the kind of a seed's scenario. The seeds for {@code
   * asPool()} draw one of the earlier ranges.
   */
  private static long rangeOf(long seed) {
    if (seed < FIRST_AS_POOL_SEED) {
      return seed;
    }
    Draw draw = new Draw(seed, 19);
    return draw.percent(50)
        ? draw.oneOf(0L, FIRST_ELECTION_SEED, FIRST_ELECTION_SEED)
        : draw.oneOf(
            FIRST_CACHE_SEED,
            FIRST_CACHE_SEED + FIRST_ELECTION_SEED,
            FIRST_TRIAL_SEED,
            FIRST_SLOW_SERVER_SEED,
            FIRST_INTERRUPT_SEED);
  }

  private static Scenario drawWithTrials(long seed) {
    Draw draw = new Draw(seed, 7);
    Setup plain = Setup.draw(seed, draw.percent(40)).forTrials(draw);
    Setup setup = draw.percent(25) ? plain.withCache(new Draw(seed, 5)) : plain;
    return new Scenario(
        seed,
        setup,
        List.of(Phase.draw(0, setup, new Draw(seed, 1, 0))),
        List.of(
            FullPoolTrial.draw(new Draw(seed, 8)),
            FrozenReplicaTrial.draw(new Draw(seed, 9)),
            DemotionTrial.draw(new Draw(seed, 10))));
  }

  private static Scenario drawWithSlowServers(long seed) {
    Draw draw = new Draw(seed, 7);
    Setup setup = Setup.draw(seed, draw.percent(60)).forTrials(draw);
    List<Trial> trials = new ArrayList<>();
    trials.add(SlowReadTrial.draw(new Draw(seed, 11)));
    if (setup.substitutes()) {
      trials.add(SlowReadTrial.drawMultiplexed(new Draw(seed, 17)));
    }
    trials.add(MasterStallTrial.draw(new Draw(seed, 12)));
    return new Scenario(seed, setup, List.of(), trials);
  }

  /** The trial needs monitors that start no failover on a loaded machine. */
  private static Scenario drawWithInterrupts(long seed) {
    Draw draw = new Draw(seed, 7);
    Setup plain = Setup.draw(seed, draw.percent(70));
    boolean hasTrial = draw.percent(60);
    Setup sized = hasTrial ? plain.forTrials(draw) : plain;
    Setup setup = draw.percent(20) ? sized.withCache(new Draw(seed, 5)) : sized;
    return new Scenario(
        seed,
        setup,
        IntStream.range(0, hasTrial ? 1 : 2)
            .mapToObj(n -> Phase.draw(n, setup, new Draw(seed, 1, n)).withInterrupts())
            .toList(),
        hasTrial
            ? List.of(InterruptTrial.draw(new Draw(seed, 13), setup, threadsOf(seed)))
            : List.of());
  }

  private static Caller.Kind threadsOf(long seed) {
    return rangeOf(seed) >= FIRST_INTERRUPT_SEED && seed % 4 != 0
        ? Caller.Kind.VIRTUAL
        : Caller.Kind.PLATFORM;
  }

  Caller.Kind threads() {
    return threadsOf(seed);
  }

  /** Decides for each step of a thread whether it begins with the interrupt flag set. */
  BooleanSupplier interruptsBeforeSteps(Phase phase, int thread) {
    Draw draw = new Draw(seed, 14, phase.number(), thread);
    int percent = rangeOf(seed) >= FIRST_INTERRUPT_SEED ? draw.oneOf(0, 5, 30) : 0;
    return () -> draw.percent(percent);
  }

  Program program(Phase phase, int thread) {
    return new Program(
        new Draw(seed, 2, phase.number(), thread),
        new Substitutes(new Draw(seed, 16, phase.number(), thread), setup),
        phase,
        thread,
        setup.maySubscribe(thread));
  }

  Rereads rereads(Phase phase, int thread) {
    return new Rereads(new Draw(seed, 6, phase.number(), thread), phase, setup);
  }

  List<Fault> faults() {
    return phases.stream().map(Phase::fault).toList();
  }

  /** Counts the failovers under load in which only {@code retryWrites} can retry a sent write. */
  long chancesToRetry() {
    boolean applies = setup.retryWrites() && !setup.retriesUnknown();
    return applies
        ? phases.stream().filter(p -> !p.whileIdle() && p.fault().causesFailover()).count()
        : 0;
  }

  boolean hasPartitions() {
    return faults().stream().anyMatch(Fault::isPartition);
  }

  /** Returns the choices that the fault injector makes in a phase. */
  Draw faultChoices(Phase phase) {
    return new Draw(seed, 3, phase.number());
  }

  /** Returns the moments and the targets of the interrupts in a phase. */
  Draw interruptChoices(Phase phase) {
    return new Draw(seed, 4, phase.number());
  }
}
