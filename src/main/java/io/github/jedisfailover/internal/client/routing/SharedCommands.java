package io.github.jedisfailover.internal.client.routing;

import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.args.Rawable;

/**
 * Decides which commands may be multiplexed over a shared connection. The replies to other callers
 * wait behind such a command, so it must be small and must not block.
 */
@NullMarked
public final class SharedCommands {
  /** The maximum size of a multiplexed command. */
  public static final int MOST_BYTES = 8 << 10;

  /** The maximum number of bytes that RESP adds to an argument. */
  private static final int FRAME_BYTES = 9;

  private static final int NAME_AND_KEY = 2;

  private SharedCommands() {}

  /** Whether the command may be multiplexed, regardless of the size of its arguments. */
  public static boolean contain(CommandArguments command) {
    boolean listed =
        CommandTraits.has(command, Trait.MULTIPLEXED)
            || command.size() <= NAME_AND_KEY
                && CommandTraits.has(command, Trait.MULTIPLEXED_WITHOUT_COUNT);
    return listed && !command.isBlocking();
  }

  /** Returns the approximate size of the command in RESP. */
  public static long bytes(CommandArguments command) {
    long bytes = 0;
    for (Rawable argument : command) {
      bytes += argument.getRaw().length + FRAME_BYTES;
    }
    return bytes;
  }
}
