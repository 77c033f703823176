package io.github.jedisfailover.internal.client.routing;

import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.Rawable;

/**
 * Computes how many bytes a write adds to the replication stream if it changes anything. The size
 * is known only for commands that the master replicates as they were sent.
 */
@NullMarked
public final class ReplicationStreamSize {
  private ReplicationStreamSize() {}

  /** Returns the size in bytes, or 0 if it is unknown. */
  public static long of(CommandArguments command) {
    boolean asSent =
        command.getCommand() == Command.SET
            ? command.size() == 3
            : CommandTraits.has(command, Trait.REPLICATED_AS_SENT);
    if (!asSent) {
      return 0;
    }
    long bytes = 1 + digits(command.size()) + 2; // *3 and the end of its line
    for (Rawable argument : command) {
      int length = argument.getRaw().length;
      bytes += 1 + digits(length) + 2 + length + 2; // $4, the argument, and the ends of both lines
    }
    return bytes;
  }

  private static int digits(int number) {
    return Integer.toString(number).length();
  }
}
