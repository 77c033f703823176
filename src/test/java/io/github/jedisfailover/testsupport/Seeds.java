package io.github.jedisfailover.testsupport;

/**
 * Selects the seeds of a simulation. Seeds differ greatly in cost, so each simulation states its
 * own number for each tier. {@code -Dsimulation.seeds=N} runs N seeds in every simulation.
 */
public final class Seeds {
  public static final long FIRST = Long.getLong("simulation.first", 1);

  private Seeds() {}

  public static long count(long defaultTier, long fullTier) {
    String given = System.getProperty("simulation.seeds");
    if (given == null) {
      return Boolean.getBoolean("simulation.fullTier") ? fullTier : defaultTier;
    }
    if (!given.matches("[1-9]\\d{0,17}")) {
      throw new IllegalArgumentException(
          "simulation.seeds must be a positive number, was '" + given + "'");
    }
    return Long.parseLong(given);
  }
}
