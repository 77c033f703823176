package io.github.jedisfailover.internal.client.lag;

import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/** What the next master shows of a write whose master was lost before it could confirm it. */
@NullMarked
public enum WriteOutcome {
  /** The next master has it. */
  KEPT,
  /** The next master has not, and never will: their histories part before it. */
  LOST,
  /** Nobody can tell. */
  UNKNOWN;

  /** {@code PING}, the shortest command that a master tells its replicas. */
  private static final int SHORTEST = 14;

  /**
   * @param before where the master was before the write was sent; {@code null} if that is not known
   * @param bytes what each command of the write adds to the stream of its master, if anything; 0 if
   *     that is not known
   * @param after where the master was when it had answered; {@code null} if that is not known
   * @param next what the next master says of itself
   */
  public static WriteOutcome of(Position before, LongStream bytes, Position after, Progress next) {
    if (next.kind() != Progress.Kind.MASTER) {
      return UNKNOWN;
    }
    if (after != null && next.contains(after)) {
      return KEPT;
    }
    if (before == null || !next.former().equals(before.history())) {
      return UNKNOWN;
    }
    long common = next.formerUntil() - 1 - before.offset(); // the end is the first byte not shared
    return bytes.anyMatch(length -> mayContain(common, length)) ? UNKNOWN : LOST;
  }

  /** Whole commands only: beside the write there is room for another one, or for nothing. */
  private static boolean mayContain(long stream, long command) {
    return command == 0 ? stream > 0 : stream == command || stream >= command + SHORTEST;
  }
}
