package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.client.execution.failure.ReplyBuilderException;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;

/**
 * Runs a guarded read on a borrowed connection.
 *
 * @param <T> the result of the read
 */
@NullMarked
public final class PooledExchange<T> implements Exchange<T> {
  private final NodeConnection connection;
  private final CommandObject<T> command;
  private @Nullable CommandArguments before;
  private int timeoutMillis;
  private @Nullable CommandArguments after;

  public PooledExchange(NodeConnection connection, CommandObject<T> command) {
    this.connection = connection;
    this.command = command;
  }

  @Override
  public NodeConnection connection() {
    return connection;
  }

  @Override
  public void submit(
      @Nullable CommandArguments before, int timeoutMillis, @Nullable CommandArguments after) {
    this.before = before;
    this.timeoutMillis = timeoutMillis;
    this.after = after;
  }

  @Override
  public T receive() {
    try {
      return connection.questions().executeBetween(before, timeoutMillis, command, after);
    } catch (RuntimeException e) {
      throw connection.hasReplied() ? new ReplyBuilderException(e) : e;
    }
  }

  @Override
  public @Nullable Object replyBefore() {
    return connection.questions().replyBefore();
  }

  @Override
  public @Nullable Object replyAfter() {
    return connection.questions().replyAfter();
  }
}
