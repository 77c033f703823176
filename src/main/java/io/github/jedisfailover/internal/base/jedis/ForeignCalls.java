package io.github.jedisfailover.internal.base.jedis;

import io.github.jedisfailover.internal.base.jedis.ClientCalls.Loan;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.providers.ConnectionProvider;

/**
 * Serves Spring's connection over a client that does not use this library's connections. Its
 * pipelines and transactions borrow from that client's provider, and are not retried.
 */
@NullMarked
record ForeignCalls(UnifiedJedis client) implements ClientCalls {
  /** The client's database is unknown, so no {@code SELECT} may count as the configured one. */
  private static final JedisClientConfig UNKNOWN =
      DefaultJedisClientConfig.builder().database(-1).build();

  @Override
  public <T> @Nullable T command(CommandObject<T> command, CallAbort abort) {
    return client.executeCommand(command);
  }

  @Override
  public List<@Nullable Object> batch(
      List<CommandArguments> commands, boolean continues, CallAbort abort) {
    try (Connection connection = connection()) {
      return new Borrowed(connection).batch(commands, false);
    }
  }

  @Override
  public Commit beginTransaction() {
    return commands -> {
      List<CommandArguments> all = new ArrayList<>(commands);
      all.add(0, new CommandArguments(Command.MULTI));
      all.add(new CommandArguments(Command.EXEC));
      Object reply = batch(all, false, new CallAbort()).get(all.size() - 1);
      if (reply instanceof JedisDataException error) {
        throw error;
      }
      return new ArrayList<>((List<?>) Objects.requireNonNull(reply));
    };
  }

  @Override
  public Opened borrow(Object holder, CallAbort abort, List<CommandArguments> first) {
    Borrowed loan = new Borrowed(connection());
    try {
      return new Opened(loan, first.isEmpty() ? List.of() : loan.batch(first, false));
    } catch (RuntimeException | Error e) {
      loan.giveBack(null);
      throw e;
    }
  }

  private Connection connection() {
    Object provider = JedisMembers.PROVIDER.of(client);
    return ((ConnectionProvider)
            Objects.requireNonNull(provider, "This Jedis version hides the connection provider"))
        .getConnection();
  }

  @Override
  public boolean mayWrite(CommandArguments command) {
    return true;
  }

  @Override
  public BufferBudget budget() {
    return BufferBudget.ofHeap();
  }

  @Override
  public JedisClientConfig config() {
    return UNKNOWN;
  }

  @Override
  public @Nullable RedisProtocol protocol() {
    try (Connection connection = connection()) {
      return connection.getRedisProtocol();
    }
  }

  @Override
  public @Nullable HostAndPort master() {
    return null;
  }

  private record Borrowed(Connection connection) implements Loan {
    @Override
    public boolean leadsToMaster() {
      return !connection.isBroken();
    }

    @Override
    public <T> @Nullable T command(CommandObject<T> command) {
      return connection.executeCommand(command);
    }

    @Override
    public List<@Nullable Object> batch(List<CommandArguments> commands, boolean queueing) {
      commands.forEach(connection::sendCommand);
      return connection.getMany(commands.size());
    }

    @Override
    public void stream(CommandArguments command) {
      connection.sendCommand(command);
    }

    @Override
    public @Nullable Object read() {
      return connection.getOne();
    }

    @Override
    public void giveBack(@Nullable List<CommandArguments> resets) {
      if (resets == null || !resets.isEmpty()) {
        connection.setBroken();
      }
      connection.close();
    }
  }
}
