package io.github.jedisfailover.model;

import java.util.List;
import java.util.SplittableRandom;

/** Draws random choices from a seed. The same seed gives the same sequence on every JVM. */
final class Draw {
  private final SplittableRandom random;

  /** Starts the sequence that belongs to a seed and to a path, such as a phase and a thread. */
  Draw(long seed, int... path) {
    long mixed = seed;
    for (int part : path) {
      mixed = new SplittableRandom(mixed).nextLong() + part;
    }
    random = new SplittableRandom(mixed);
  }

  boolean percent(int probability) {
    return random.nextInt(100) < probability;
  }

  /** Returns a number in the range, with both ends included. */
  int between(int lowest, int highest) {
    return random.nextInt(lowest, highest + 1);
  }

  /** Returns a number in the range such that each order of magnitude is equally likely. */
  int magnitude(int lowest, int highest) {
    return (int) (lowest * Math.pow((highest + 1.0) / lowest, random.nextDouble()));
  }

  <T> T from(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  @SafeVarargs
  final <T> T oneOf(T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
