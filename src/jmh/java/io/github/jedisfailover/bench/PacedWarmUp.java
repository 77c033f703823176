package io.github.jedisfailover.bench;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * Runs requests until the JIT compiler no longer competes with them. Saturation makes the code hot
 * quickly, but starves the compiler and misses the branches of a light load, so a paced phase
 * follows.
 *
 * @param requests has each workload with each variant
 */
record PacedWarmUp(Crowd crowd, List<IntSupplier> requests) {
  private static final int TURN_MILLIS = 250;
  private static final double IDLE_COMPILER_PERCENT = 3;

  /** A compilation is counted only when it ends, so a short interval can appear idle. */
  private static final int WINDOW_SECONDS = 3;

  /**
   * Saturates for {@code seconds}. The phase at {@code rate} ends early if the compiler is idle.
   */
  void run(int seconds, int rate, int maxSeconds) throws InterruptedException {
    double saturated = repeat(new Pacer(crowd, Pacer.SATURATED), seconds);
    CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
    double paced = 0;
    boolean idle = false;
    while (!idle && paced < maxSeconds) {
      long before = compiler.getTotalCompilationTime();
      double window = repeat(new Pacer(crowd, rate), WINDOW_SECONDS);
      double compiling = (compiler.getTotalCompilationTime() - before) / 1e3;
      idle = 100 * compiling / window < IDLE_COMPILER_PERCENT;
      paced += window;
    }
    System.out.printf(
        "Warm-up: %.0f s saturated and %.0f s paced. The JIT compiler is %s.%n",
        saturated, paced, idle ? "nearly idle" : "STILL ACTIVE");
  }

  /** Gives all requests equally many turns for at least that long, and returns the seconds used. */
  private double repeat(Pacer pacer, int seconds) throws InterruptedException {
    long start = System.nanoTime();
    double elapsed = 0;
    while (elapsed < seconds) {
      for (IntSupplier request : requests) {
        pacer.run(request, TURN_MILLIS);
      }
      elapsed = (System.nanoTime() - start) / 1e9;
    }
    return elapsed;
  }
}
