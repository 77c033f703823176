package io.github.jedisfailover.internal.client.routing.retry;

import io.github.jedisfailover.internal.client.routing.BlockingWait;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/**
 * The times of a blocking {@code XREAD} or {@code XREADGROUP} that returns nothing if no master
 * serves it. Pure.
 *
 * @param blockMillis the command's own timeout, which is 0 if it has none
 * @param losesEntries whether the next poll would skip the entries of a lost reply
 */
@NullMarked
public record StreamPoll(long blockMillis, boolean losesEntries) {
  private static final long SHORTEST_MILLIS = 100;
  private static final long LONGEST_MILLIS = 1_000;

  /** Returns an empty value for any other command. */
  public static Optional<StreamPoll> of(CommandArguments command) {
    String name = CommandNames.name(command);
    if (!name.startsWith("XREAD")) {
      return Optional.empty();
    }
    boolean group = name.equals("XREADGROUP");
    return BlockingWait.of(command).map(wait -> new StreamPoll(wait.nanos() / 1_000_000, group));
  }

  /**
   * Returns how long to wait for the reply, or 0 for no limit. A stalled master still runs an
   * abandoned {@code XREADGROUP} when it wakes, and Spring would never deliver those entries.
   */
  public int replyMillis(long callTimeoutMillis) {
    long millis = blockMillis + callTimeoutMillis;
    return blockMillis == 0 || losesEntries || millis > Integer.MAX_VALUE ? 0 : (int) millis;
  }

  /** Returns how long an unserved poll pauses, so that a caller's loop does not spin. */
  public long pauseMillis(long elapsedMillis) {
    long asked = blockMillis == 0 ? LONGEST_MILLIS : Math.min(blockMillis, LONGEST_MILLIS);
    return Math.max(0, Math.max(SHORTEST_MILLIS, asked) - elapsedMillis);
  }
}
