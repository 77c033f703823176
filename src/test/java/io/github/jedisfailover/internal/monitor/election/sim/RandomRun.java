package io.github.jedisfailover.internal.monitor.election.sim;

/** The faults that one seed stands for. */
interface RandomRun {
  ElectionWorld world();

  void playFaults();

  default void play() {
    try {
      playFaults();
    } catch (LimitReached e) {
      world().count(e.limit, 1);
    }
  }
}
