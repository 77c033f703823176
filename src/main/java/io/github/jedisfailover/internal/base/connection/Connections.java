package io.github.jedisfailover.internal.base.connection;

import io.github.jedisfailover.internal.base.text.CertificateHint;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.base.text.SentinelAsNode;
import io.github.jedisfailover.internal.base.tls.TlsRefusalException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.util.List;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** What all links and voter clients do with a Jedis connection. */
public final class Connections {
  private Connections() {}

  /**
   * Returns the reply to INFO if it comes from a Redis server.
   *
   * @throws JedisException if it comes from a monitor
   */
  public static String requireNode(String info) {
    if (NodeInfo.parse(info).sentinel()) {
      throw new JedisException(SentinelAsNode.KIND);
    }
    return info;
  }

  /** The text of the reply. */
  public static String text(Object reply) {
    return reply instanceof byte[] bytes
        ? new String(bytes, StandardCharsets.UTF_8)
        : String.valueOf(reply);
  }

  /** The texts of an array reply; empty for any other reply. */
  public static List<String> texts(Object reply) {
    return reply instanceof List<?> list
        ? list.stream().map(Connections::text).toList()
        : List.of();
  }

  /** Sends one command and returns its reply. An error reply is thrown. */
  public static Object reply(Connection connection, ProtocolCommand command, String... arguments) {
    connection.sendCommand(command, arguments);
    return connection.getOne();
  }

  public static String ask(Connection connection, ProtocolCommand command, String... arguments) {
    return text(reply(connection, command, arguments));
  }

  /** PING; an error reply is an answer too. */
  public static String ping(Connection connection, ProtocolCommand ping) {
    try {
      return ask(connection, ping);
    } catch (JedisDataException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /** The deepest message: Jedis wraps the socket's own words several times. */
  public static String reason(JedisException e) {
    if (e instanceof LocalConnectException) {
      return String.valueOf(e.getCause()); // Its root cause may concern another server.
    }
    Throwable deepest = e;
    while (deepest.getCause() != null && deepest.getCause() != deepest) {
      deepest = deepest.getCause();
    }
    if (deepest.getCause() == null && deepest.getSuppressed().length > 0) {
      deepest = deepest.getSuppressed()[0];
    }
    // Redis quotes the arguments of an unknown command, and one of them may be a password.
    String message = String.valueOf(deepest.getMessage()).split(", with args beginning with", 2)[0];
    if (deepest instanceof CertificateExpiredException) {
      return "its certificate has expired, " + message; // which is a date alone
    }
    if (e instanceof TlsRefusalException) {
      return message + CertificateHint.CAUSE;
    }
    return deepest instanceof CertificateException
        ? "its certificate was rejected, " + message
        : message;
  }

  /** As {@link #reason(JedisException)}. A TLS handshake with a plaintext port times out. */
  public static String reason(JedisException e, JedisClientConfig config) {
    String reason = reason(e);
    return TlsLayer.isAskedFor(config) && reason.equals("Read timed out")
        ? reason + ", possibly because the port does not use TLS"
        : reason;
  }

  /** A failure to close is the end that is wanted. */
  public static void close(Connection connection) {
    try {
      connection.close();
    } catch (JedisException e) {
      // the socket was broken already
    }
  }
}
