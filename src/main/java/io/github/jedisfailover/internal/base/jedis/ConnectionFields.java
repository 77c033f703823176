package io.github.jedisfailover.internal.base.jedis;

import java.io.InputStream;
import java.io.OutputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.net.Socket;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.util.RedisInputStream;
import redis.clients.jedis.util.RedisOutputStream;

/**
 * Separates the sending of a command from the method that Java agents trace. Jedis has no accessor
 * for the streams of a connection. It must only be used if {@link JavaAgents#PRESENT} is true.
 */
@NullMarked
public final class ConnectionFields {
  /** The buffer must hold the longest number that the protocol writes. */
  private static final int BUFFER_BYTES = 64;

  private static final @Nullable VarHandle SOCKET = field(JedisMembers.SOCKET, Socket.class);
  private static final @Nullable VarHandle INPUT =
      field(JedisMembers.INPUT, RedisInputStream.class);
  private static final @Nullable VarHandle OUTPUT =
      field(JedisMembers.OUTPUT, RedisOutputStream.class);

  private ConnectionFields() {}

  private static @Nullable VarHandle field(ExpectedMember member, Class<?> type) {
    if (!(member.resolve().orElse(null) instanceof Field field)) {
      return null;
    }
    try {
      return MethodHandles.privateLookupIn(Connection.class, MethodHandles.lookup())
          .findVarHandle(Connection.class, field.getName(), type);
    } catch (ReflectiveOperationException e) {
      member.reportLoss();
      return null;
    }
  }

  static boolean areAccessible() {
    return SOCKET != null && INPUT != null && OUTPUT != null;
  }

  /** Works like {@link Connection#sendCommand(CommandArguments)}, but no agent sees the command. */
  public static void sendUntraced(Connection connection, CommandArguments command) {
    try {
      connection.connect();
      if (connection.isBroken()) {
        throw new JedisConnectionException("Attempting to write to a broken connection.");
      }
      Protocol.sendCommand(
          (RedisOutputStream) Objects.requireNonNull(OUTPUT).get(connection), command);
    } catch (JedisConnectionException e) {
      JedisConnectionException explained = withServerError(connection, e);
      connection.setBroken();
      throw explained;
    } catch (RuntimeException | Error e) {
      connection.setBroken();
      throw e;
    }
  }

  /** A server that rejects a request sends its reason before it closes the connection. */
  private static JedisConnectionException withServerError(
      Connection connection, JedisConnectionException failure) {
    Object input = Objects.requireNonNull(INPUT).get(connection);
    if (input == null || connection.isBroken()) {
      return failure;
    }
    try {
      String error = Protocol.readErrorLineIfPossible((RedisInputStream) input);
      return error == null || error.isEmpty()
          ? failure
          : new JedisConnectionException(error, failure.getCause());
    } catch (RuntimeException e) {
      return failure;
    }
  }

  /**
   * Makes a connection discard its commands.
   *
   * @param peer the socket whose address agents report; it is not used for I/O
   */
  static void discardCommands(Connection connection, Socket peer) {
    Objects.requireNonNull(SOCKET).set(connection, peer);
    Objects.requireNonNull(INPUT)
        .set(connection, new RedisInputStream(InputStream.nullInputStream(), 1));
    Objects.requireNonNull(OUTPUT)
        .set(connection, new RedisOutputStream(OutputStream.nullOutputStream(), BUFFER_BYTES));
  }
}
