package io.github.jedisfailover.internal.client.execution.adapter;

import java.util.Map;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.executors.CommandExecutor;
import redis.clients.jedis.providers.ConnectionProvider;
import redis.clients.jedis.util.IOUtils;

/** An executor for single commands and a provider for the rest, as the one that Jedis asks for. */
@NullMarked
public final class RoutedCommands implements ConnectionProvider {
  private final CommandExecutor executor;
  private final ConnectionProvider connections;
  private final Connection commands;

  /**
   * @param executor closed with this
   */
  public RoutedCommands(CommandExecutor executor, ConnectionProvider connections) {
    this.executor = executor;
    this.connections = connections;
    this.commands = new RoutingConnection(executor);
  }

  /** For one command, whole. */
  @Override
  public Connection getConnection(CommandArguments command) {
    return commands;
  }

  @Override
  public Connection getConnection() {
    return connections.getConnection();
  }

  @Override
  public Map<?, ?> getConnectionMap() {
    return connections.getConnectionMap();
  }

  @Override
  public Map<?, ?> getPrimaryNodesConnectionMap() {
    return connections.getPrimaryNodesConnectionMap();
  }

  @Override
  public void close() {
    IOUtils.closeQuietly(executor);
  }
}
