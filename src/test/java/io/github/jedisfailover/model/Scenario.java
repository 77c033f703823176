package io.github.jedisfailover.model;

import java.util.List;
import java.util.stream.IntStream;

/** Everything that a seed determines, except for the programs, which are drawn as they run. */
record Scenario(long seed, Setup setup, List<Phase> phases) {

  /** The seeds from this one on use node election, and all lower ones use voters. */
  private static final long FIRST_ELECTION_SEED = 1_000_000;

  static Scenario draw(long seed) {
    Setup setup = Setup.draw(new Draw(seed, 0), seed >= FIRST_ELECTION_SEED);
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
            .toList());
  }

  Program program(Phase phase, int thread) {
    return new Program(new Draw(seed, 2, phase.number(), thread), phase, thread);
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
