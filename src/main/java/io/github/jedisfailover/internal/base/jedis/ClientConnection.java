package io.github.jedisfailover.internal.base.jedis;

import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.providers.ConnectionProvider;

/**
 * Gives whole commands to a client, also those that Jedis sends and reads in two steps, as {@code
 * INFO}. The first one that needs a connection, since more follow that belong to it, borrows one of
 * the master, and all that come after it go there too.
 */
@NullMarked
final class ClientConnection extends Connection {
  /**
   * Others belong to them, or they change or end the connection; the pool knows whom it can lend it
   * to.
   */
  private static final Set<ProtocolCommand> ON_ONE =
      Set.of(
          Command.WATCH,
          Command.MULTI,
          Command.SELECT,
          Command.AUTH,
          Command.HELLO,
          Command.CLIENT,
          Command.MONITOR,
          Command.SHUTDOWN);

  private static final Set<String> ON_ONE_BY_NAME =
      ON_ONE.stream().map(ClientConnection::name).collect(Collectors.toSet());

  private final UnifiedJedis client;
  private CommandArguments unsent; // the client runs it once its reply is asked for
  private Connection held;
  private int awaited; // replies

  ClientConnection(UnifiedJedis client) {
    super(
        () -> {
          throw new IllegalStateException(
              "this connection has no socket: the failover client opens the connections");
        });
    this.client = client;
  }

  /** What is built from here on is built for the protocol that is spoken there. */
  Connection held() {
    if (held == null) {
      held = providerOf(client).getConnection();
      protocol = held.getRedisProtocol();
    }
    if (unsent != null) { // more follow
      CommandArguments first = unsent;
      unsent = null;
      held.sendCommand(first);
    }
    return held;
  }

  /** A client has no other way to its connections that all releases share. */
  private static ConnectionProvider providerOf(UnifiedJedis client) {
    try {
      Field provider = UnifiedJedis.class.getDeclaredField("provider");
      provider.setAccessible(true);
      return (ConnectionProvider) provider.get(client);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "cannot access the connection provider with this Jedis version", e);
    }
  }

  @Override
  public <T> T executeCommand(CommandObject<T> command) {
    return isAlone(command.getArguments())
        ? client.executeCommand(command)
        : held().executeCommand(command);
  }

  private boolean isAlone(CommandArguments command) {
    ProtocolCommand name = command.getCommand();
    boolean onOne =
        name instanceof Command ? ON_ONE.contains(name) : ON_ONE_BY_NAME.contains(name(name));
    return held == null && unsent == null && !onOne;
  }

  private static String name(ProtocolCommand command) {
    return new String(command.getRaw(), StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT);
  }

  @Override
  public void sendCommand(CommandArguments command) {
    if (isAlone(command)) {
      unsent = command;
    } else {
      held().sendCommand(command);
    }
    awaited++;
  }

  /** What is held sends before it reads. */
  @Override
  protected void flush() {}

  @Override
  protected Object readProtocolWithCheckingBroken() {
    awaited--;
    if (unsent == null) {
      return held().getOne();
    }
    CommandArguments whole = unsent;
    unsent = null;
    return client.executeCommand(new CommandObject<>(whole, BuilderFactory.RAW_OBJECT));
  }

  @Override
  public void setTimeoutInfinite() {
    if (unsent == null) {
      held().setTimeoutInfinite();
    } else {
      unsent.blocking();
    }
  }

  @Override
  public void rollbackTimeout() {
    if (held != null) {
      held.rollbackTimeout();
    }
  }

  @Override
  public boolean isConnected() {
    return held == null || held.isConnected();
  }

  @Override
  public boolean isBroken() {
    return held != null && held.isBroken();
  }

  @Override
  public void disconnect() {
    close();
  }

  @Override
  public void close() {
    Connection last = held;
    boolean replies = awaited != 0;
    held = null;
    unsent = null;
    awaited = 0;
    if (last == null) {
      return;
    }
    if (replies) {
      last.setBroken(); // the next borrower would get them
    }
    last.close();
  }
}
