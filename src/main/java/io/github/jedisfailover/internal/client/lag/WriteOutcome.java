package io.github.jedisfailover.internal.client.lag;

import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Whether a write survived a failover. If the master was lost before the write was acknowledged,
 * the replication offsets of the next master may decide this.
 */
@NullMarked
public enum WriteOutcome {
  /** The next master has the write. */
  KEPT,
  /** The next master will never have the write, because it diverged at an earlier offset. */
  LOST,
  /** The offsets do not decide it. */
  UNKNOWN;

  /** The size of {@code PING}, the shortest command in a replication stream. */
  private static final int SHORTEST = 14;

  /**
   * Compares the offsets around a write with those of the next master.
   *
   * @param before the master's position before the write was sent; {@code null} if it is unknown
   * @param bytes the size of each command in the replication stream, if it is replicated; 0 if the
   *     size is unknown
   * @param after the master's position after its reply; {@code null} if it is unknown
   * @param next the replication state that the next master reports
   */
  public static WriteOutcome of(
      @Nullable Position before, LongStream bytes, @Nullable Position after, Progress next) {
    if (next.kind() != Progress.Kind.MASTER) {
      return UNKNOWN;
    }
    if (after != null && next.contains(after)) {
      return KEPT;
    }
    if (before == null || !next.former().equals(before.history())) {
      return UNKNOWN;
    }
    long common = next.formerUntil() - 1 - before.offset(); // formerUntil is exclusive.
    return bytes.anyMatch(length -> mayContain(common, length)) ? UNKNOWN : LOST;
  }

  /** A stream holds whole commands, so the bytes besides the write are none or another command. */
  private static boolean mayContain(long stream, long command) {
    return command == 0 ? stream > 0 : stream == command || stream >= command + SHORTEST;
  }
}
