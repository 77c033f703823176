package io.github.jedisfailover.internal.monitor.core.state;

import org.jspecify.annotations.NullMarked;

/**
 * Allocates the epochs in which an operator chooses the master without an election. They are
 * multiples of 100, so every monitor can distinguish them from the epochs of elections at any later
 * time, using only Sentinel's protocol.
 */
@NullMarked
public final class SettleEpochs {
  private static final int MULTIPLE = 100;

  /** This exceeds the maximum number of configured monitors. */
  private static final int CONFIGURED_SLOTS = 16;

  /**
   * Monitors that discover each other may disagree on their ranks, so they use a hash of their ID.
   */
  private static final int DISCOVERED_SLOTS = 512;

  /** The epoch is partly random, because a monitor may have lost the state with its last one. */
  private static final int RANDOM_CHOICES = 20;

  private SettleEpochs() {}

  /**
   * Returns a later epoch that only this monitor can use. Operators on both sides of a partition
   * may choose a master, and two masters of one epoch would be made replicas of each other.
   */
  public static long next(CoreState s, Group g) {
    int owners = s.discovers ? DISCOVERED_SLOTS : CONFIGURED_SLOTS;
    long mine = s.discovers ? Math.floorMod(s.myId.hashCode(), DISCOVERED_SLOTS) : s.rank(g);
    long first = s.currentEpoch / MULTIPLE + 1 + s.dice.below(RANDOM_CHOICES) * CONFIGURED_SLOTS;
    return (first + Math.floorMod(mine - first, owners)) * MULTIPLE;
  }

  public static boolean is(long epoch) {
    return epoch > 0 && epoch % MULTIPLE == 0;
  }
}
