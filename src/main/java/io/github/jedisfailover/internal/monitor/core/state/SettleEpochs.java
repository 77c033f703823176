package io.github.jedisfailover.internal.monitor.core.state;

import org.jspecify.annotations.NullMarked;

/**
 * Epochs that people open when they decide who is the master, without the votes of a majority. All
 * voters can tell them from those of elections, also later, and in the words of Sentinel: they are
 * round.
 */
@NullMarked
public final class SettleEpochs {
  private static final int ROUND = 100;

  /** More than there can be configured voters. */
  private static final int VOTERS = 16;

  /** Peers that were discovered may count each other differently. */
  private static final int DISCOVERED = 512;

  /** A voter may have lost the memory of its last one. */
  private static final int CHOICE = 20;

  private SettleEpochs() {}

  /**
   * The next one that belongs to this voter alone. People on both sides of a cut may decide, and
   * two masters of one epoch would be made replicas of each other.
   */
  public static long next(CoreState s, Group g) {
    int owners = s.discovers ? DISCOVERED : VOTERS;
    long mine = s.discovers ? Math.floorMod(s.myId.hashCode(), DISCOVERED) : s.rank(g);
    long round = s.currentEpoch / ROUND + 1 + s.dice.below(CHOICE) * VOTERS;
    return (round + Math.floorMod(mine - round, owners)) * ROUND;
  }

  public static boolean is(long epoch) {
    return epoch > 0 && epoch % ROUND == 0;
  }
}
