package io.github.jedisfailover.internal.base.connection;

import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.HostAndPortMapper;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Connects sockets as Jedis does, but the caller creates each socket. Another thread can therefore
 * close it while it connects or performs the TLS handshake.
 */
@NullMarked
public final class Dialer {
  private Dialer() {}

  /** Creates the socket for one attempt to connect. */
  public interface Sockets {
    /**
     * Returns a socket that is not connected yet.
     *
     * @throws JedisConnectionException if the owner no longer wants the connection
     */
    Socket create(InetSocketAddress server) throws IOException;

    /** Returns a host's addresses in the order in which they are tried. */
    default List<InetAddress> order(List<InetAddress> addresses) {
      return addresses;
    }
  }

  /** Returns the address to connect to, after the application's address mapping. */
  public static HostAndPort target(NodeAddress server, JedisClientConfig config) {
    HostAndPort announced = new HostAndPort(server.host(), server.port());
    HostAndPortMapper mapper = config.getHostAndPortMapper();
    HostAndPort mapped = mapper == null ? null : mapper.getHostAndPort(announced);
    return mapped == null ? announced : mapped;
  }

  /**
   * Tries each address of the host in turn, and returns the first socket that connects.
   *
   * @throws JedisConnectionException with one suppressed exception for each address
   */
  public static Socket connect(HostAndPort target, JedisClientConfig config, Sockets sockets) {
    JedisConnectionException failure =
        new JedisConnectionException("Failed to connect to " + target);
    try {
      for (InetAddress address : sockets.order(OwnName.addresses(target))) {
        InetSocketAddress server = new InetSocketAddress(address, target.getPort());
        Socket socket = null;
        try {
          socket = sockets.create(server);
          socket.setReuseAddress(true);
          socket.setKeepAlive(true);
          socket.setTcpNoDelay(true);
          socket.setSoLinger(true, 0); // Closing never waits for unsent bytes.
          socket.setSoTimeout(config.getSocketTimeoutMillis());
          socket.connect(server, config.getConnectionTimeoutMillis());
          return socket;
        } catch (IOException e) {
          close(socket);
          failure.addSuppressed(e);
        }
      }
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
    throw failure;
  }

  /** Returns whether a failure has this cause, including the failure at each address of a host. */
  public static boolean hasCause(Throwable failure, Predicate<Throwable> test) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (test.test(cause) || Stream.of(cause.getSuppressed()).anyMatch(test)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether the host or its firewall refused the connection. The operating system reports its own
   * timeout with the same exception class. Its messages may be localized, so only the timeout is
   * recognized by its text.
   */
  public static boolean isRefusal(Throwable cause) {
    String message = String.valueOf(cause.getMessage());
    return cause instanceof ConnectException && !message.contains("timed out");
  }

  /** Returns whether {@link #connect} has failed without any answer from the host. */
  public static boolean isUnreachable(Throwable failure) {
    return hasCause(
        failure,
        cause ->
            Stream.of(cause.getSuppressed())
                .anyMatch(
                    e ->
                        e instanceof SocketTimeoutException
                            || e instanceof NoRouteToHostException
                            || e instanceof UnknownHostException));
  }

  /**
   * Connects, and adds TLS if the configuration enables it. A failed handshake closes the socket.
   *
   * @param plain connects a socket; it is called again if the server rejects a resumed session
   */
  public static Socket secure(
      Supplier<Socket> plain, HostAndPort target, JedisClientConfig config) {
    try {
      return handshake(plain.get(), target, config);
    } catch (JedisConnectionException e) {
      if (!TlsLayer.stopResumingAfter(e, config)) {
        throw e;
      }
      return handshake(plain.get(), target, config);
    }
  }

  private static Socket handshake(Socket plain, HostAndPort target, JedisClientConfig config) {
    try {
      return TlsLayer.isAskedFor(config) ? TlsLayer.over(plain, target, config) : plain;
    } catch (IOException | GeneralSecurityException e) {
      close(plain);
      throw new JedisConnectionException("TLS handshake with " + target + " failed", e);
    }
  }

  /** Closes the socket, which wakes every thread that is blocked on it. */
  public static void close(@Nullable Socket socket) {
    try {
      if (socket != null) {
        socket.close();
      }
    } catch (IOException e) {
      // The socket is unusable either way.
    }
  }
}
