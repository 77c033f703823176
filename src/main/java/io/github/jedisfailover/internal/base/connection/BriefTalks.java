package io.github.jedisfailover.internal.base.connection;

import io.github.jedisfailover.topology.NodeAddress;
import java.net.InetAddress;
import java.net.SocketException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Connections for one question each. Closing cuts those that are open, even in their handshake, and
 * lets no later one open. Thread-safe.
 */
public final class BriefTalks implements AutoCloseable {
  private static final int ATTEMPTS = 4;

  private final JedisClientConfig config;
  private final Set<LinkSocket> open = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  public BriefTalks(JedisClientConfig config) {
    this.config = config;
  }

  /**
   * Connects, asks and disconnects.
   *
   * @throws redis.clients.jedis.exceptions.JedisException if one of them fails, or once closed
   */
  public <T> T ask(NodeAddress node, Function<Connection, T> question) {
    return ask(new LinkSocket(node, config), question);
  }

  /**
   * As {@link #ask}, at one IP address of a name. The address mapper gets what it gets from a
   * monitor: that address, or with TLS the name.
   */
  public <T> T askAt(NodeAddress name, InetAddress ip, Function<Connection, T> question) {
    return TlsLayer.isAskedFor(config)
        ? ask(new LinkSocket(name, config).pinnedUnlessMapped(ip), question)
        : ask(new NodeAddress(ip.getHostAddress(), name.port()), question);
  }

  /** Whether the application's mapper leads elsewhere than to this address, or fails. */
  public boolean isMapped(NodeAddress node) {
    try {
      return !Dialer.target(node, config).equals(new HostAndPort(node.host(), node.port()));
    } catch (RuntimeException e) {
      return true;
    }
  }

  private <T> T ask(LinkSocket socket, Function<Connection, T> question) {
    open.add(socket);
    if (closed) {
      socket.cut(); // lost a race with closing
    }
    try (Connection connection = socket.connect()) {
      return question.apply(connection);
    } finally {
      open.remove(socket);
    }
  }

  /**
   * As {@link #ask}, for a question that changes nothing. A node that changes its role closes the
   * connections of its clients, once for each monitor that orders the change, but is not down.
   */
  public <T> T askAgainIfDropped(NodeAddress node, Function<Connection, T> question) {
    for (int attempt = 1; ; attempt++) {
      try {
        return ask(node, question);
      } catch (JedisConnectionException e) {
        if (attempt == ATTEMPTS || !wasDropped(e)) {
          throw e;
        }
      }
    }
  }

  /** Jedis reports a failed connect with suppressed exceptions, and a timeout as the cause. */
  private static boolean wasDropped(JedisConnectionException e) {
    return e.getSuppressed().length == 0
        && (e.getCause() == null || e.getCause() instanceof SocketException);
  }

  boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    closed = true;
    open.forEach(LinkSocket::cut);
  }
}
