package io.github.jedisfailover.internal.base.replication;

import org.jspecify.annotations.NullMarked;

/**
 * The {@code copies} that a client asks for. The leader applies the highest value of all clients.
 *
 * @param least the explicit value, or the lower limit of the default
 * @param followsMembers whether the master and the copies must be at least half of the members
 */
@NullMarked
public record CopiesWish(int least, boolean followsMembers) {
  /** The highest value of the setting. */
  public static final int MAX_COPIES = 10;

  public static final CopiesWish NONE = exactly(0);

  /** Every election without the master then has enough replicas for a safe promotion. */
  public static final CopiesWish DEFAULT = new CopiesWish(1, true);

  public static CopiesWish exactly(int copies) {
    return new CopiesWish(copies, false);
  }

  /** Returns the wish that satisfies both clients. */
  public CopiesWish and(CopiesWish other) {
    return new CopiesWish(Math.max(least, other.least), followsMembers || other.followsMembers);
  }

  /** Returns the number of copies in a group with this many members, including the master. */
  public int among(int members) {
    int half = Math.min(MAX_COPIES, (members - 1) / 2);
    return followsMembers ? Math.max(least, half) : least;
  }
}
