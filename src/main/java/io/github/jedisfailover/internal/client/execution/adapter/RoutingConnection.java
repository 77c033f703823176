package io.github.jedisfailover.internal.client.execution.adapter;

import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisSocketFactory;
import redis.clients.jedis.executors.CommandExecutor;

/**
 * What Jedis' own executor takes for a connection: each command goes where the routes say. The one
 * way for commands into a client that Jedis 6, 7 and 8 have in common. Never connects.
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

  /** Lent to all callers at once: there is nothing to give back. */
  @Override
  public void close() {}
}
