package io.github.jedisfailover.internal.client.execution.adapter;

import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisSocketFactory;
import redis.clients.jedis.executors.CommandExecutor;

/**
 * Acts as a connection for Jedis' own executor, and passes each command to the routing executor.
 * This is the only entry point for commands that Jedis 6, 7 and 8 have in common. It never
 * connects.
 */
@NullMarked
final class RoutingConnection extends Connection {
  private static final JedisSocketFactory NONE =
      () -> {
        throw new UnsupportedOperationException("this connection runs whole commands only");
      };

  private final CommandExecutor executor;

  RoutingConnection(CommandExecutor executor) {
    super(NONE);
    this.executor = executor;
  }

  @Override
  public <T> T executeCommand(CommandObject<T> command) {
    return executor.executeCommand(command);
  }

  /** All callers share this instance, so there is nothing to return. */
  @Override
  public void close() {}
}
