package io.github.jedisfailover.internal.client.execution.batch;

import io.github.jedisfailover.internal.base.jedis.OpeningCommands;
import io.github.jedisfailover.internal.client.execution.call.Attempt.Lender;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Sends {@link OpeningCommands} while their connection is borrowed. The search for a master then
 * retries them after a failure, until the deadline of the call. Not thread-safe.
 */
@NullMarked
public final class Opening {
  private final List<CommandArguments> commands;
  private List<@Nullable Object> replies = List.of();

  public Opening(List<CommandArguments> commands) {
    this.commands = commands;
  }

  /** Returns a lender whose connections have run the commands. */
  public Lender after(Lender source) {
    return commands.isEmpty() ? source : source.andThen((node, lent) -> send(lent));
  }

  /** Returns the replies on the borrowed connection, including the server's errors. */
  public List<@Nullable Object> replies() {
    return replies;
  }

  private void send(NodeConnection connection) {
    commands.forEach(connection::sendCommand);
    replies = connection.getMany(commands.size());
    for (Object reply : replies) {
      if (reply instanceof JedisDataException error
          && FailureClassifier.isRefusal(error.getMessage())) {
        throw error;
      }
    }
  }
}
