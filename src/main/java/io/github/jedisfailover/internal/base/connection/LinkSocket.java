package io.github.jedisfailover.internal.base.connection;

import io.github.jedisfailover.internal.base.jedis.JavaAgents;
import io.github.jedisfailover.internal.base.runtime.Entropy;
import io.github.jedisfailover.internal.base.tls.TlsRefusalException;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisSocketFactory;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Opens the sockets of one link and can cut the current one from any thread. Jedis hands a
 * connection out only after its handshake; a frozen node would keep {@code close()} waiting until
 * then.
 */
public final class LinkSocket {
  private final NodeAddress address;
  private final JedisClientConfig config;
  private final Optional<LinkOutlet> outlet;
  private final Consumer<Connection> greeting;
  private volatile InetAddress pinned; // null for any address of the host
  private volatile Socket current;
  private volatile boolean dropped;
  private volatile boolean cut;

  public LinkSocket(NodeAddress address, JedisClientConfig config) {
    this(address, config, Optional.empty(), connection -> {});
  }

  /**
   * @param outlet of a process; empty: the configuration says how to connect
   * @param greeting says what comes first on a new connection, after what the configuration says
   */
  public LinkSocket(
      NodeAddress address,
      JedisClientConfig config,
      Optional<LinkOutlet> outlet,
      Consumer<Connection> greeting) {
    this.greeting = greeting;
    this.address = address;
    this.config = config;
    this.outlet = outlet;
  }

  /** Makes this link connect only to one IP address. TLS still verifies the host name. */
  public LinkSocket pinnedTo(InetAddress ip) {
    pinned = ip;
    return this;
  }

  /** As {@link #pinnedTo}, unless the address mapper leads to another host. */
  LinkSocket pinnedUnlessMapped(InetAddress ip) {
    try {
      return Dialer.target(address, config).getHost().equals(address.host()) ? pinnedTo(ip) : this;
    } catch (RuntimeException e) {
      throw new LocalConnectException(address, e);
    }
  }

  /**
   * Connects and authenticates. A failure leaves no socket open.
   *
   * @throws JedisException as Jedis does, or a {@link LocalConnectException} for any other
   *     exception
   */
  public Connection connect() {
    return connect(reply -> {});
  }

  /**
   * As {@link #connect()}.
   *
   * @param onBusy receives each {@code BUSY} reply, even if the sender of the command ignores it.
   *     During a script, the reply to the next command can take seconds.
   */
  public Connection connect(Consumer<String> onBusy) {
    try {
      Connection connection =
          JavaAgents.PRESENT
              ? new UntracedConnection(new OneSocket(), config, onBusy)
              : new LinkConnection(new OneSocket(), config, onBusy);
      greeting.accept(connection);
      return connection;
    } catch (JedisConnectionException e) {
      Dialer.close(current);
      throw TlsRefusalException.classify(e);
    } catch (JedisException | Error e) {
      Dialer.close(current);
      throw e;
    } catch (Exception e) { // A provider in another JVM language can throw a checked exception.
      Dialer.close(current);
      throw new LocalConnectException(address, e);
    }
  }

  /**
   * The socket of one connection. Jedis asks for another one when it finds its own closed, and
   * would go on over that without having introduced itself: a dropped connection must fail instead.
   */
  private final class OneSocket implements JedisSocketFactory, Dialer.Sockets {
    private boolean given;

    @Override
    public Socket createSocket() {
      if (given) {
        throw new JedisConnectionException("the connection to " + address + " was dropped");
      }
      given = true;
      try {
        HostAndPort target = Dialer.target(address, config);
        Supplier<Socket> raw = () -> Dialer.connect(target, config, this);
        return outlet.isPresent()
            ? secure(outlet.get(), raw.get())
            : Dialer.secure(raw, target, config);
      } catch (JedisConnectionException e) {
        throw e;
      } catch (RuntimeException e) { // from the application's mapper or TLS settings
        throw new LocalConnectException(address, e);
      }
    }

    /** As Jedis, so that clients spread over the monitors behind one name. */
    @Override
    public List<InetAddress> order(List<InetAddress> addresses) {
      if (pinned != null) {
        return List.of(pinned);
      }
      return addresses.size() > 1 && outlet.isEmpty() ? Entropy.shuffled(addresses) : addresses;
    }

    /** What can be cut is the plain socket: one with TLS would wait for its peer's farewell. */
    @Override
    public Socket create(InetSocketAddress server) throws IOException {
      Socket raw = outlet.isPresent() ? outlet.get().newSocket() : new Socket();
      remember(raw);
      return raw;
    }

    private Socket secure(LinkOutlet way, Socket raw) {
      try {
        raw.setSoTimeout(config.getConnectionTimeoutMillis());
        Socket socket = way.secure(raw, address);
        raw.setSoTimeout(config.getSocketTimeoutMillis());
        return socket;
      } catch (IOException e) {
        throw new JedisConnectionException("cannot connect to " + address, e);
      }
    }

    private void remember(Socket socket) {
      dropped = false;
      current = socket;
      if (cut) {
        Dialer.close(socket);
        throw new JedisConnectionException("link to " + address + " is closed");
      }
    }
  }

  /** Our own address on the current connection, in numbers. */
  public String localHost() {
    Socket socket = current;
    return socket == null || !socket.isConnected()
        ? "127.0.0.1"
        : socket.getLocalAddress().getHostAddress();
  }

  /** Lets reads on the current connection wait without a limit. */
  public void disableReadTimeout() {
    try {
      current.setSoTimeout(0);
    } catch (IOException e) {
      throw new JedisConnectionException(e);
    }
  }

  /** Makes reads on the current connection fail if the server's kernel stops answering. */
  public void enableRapidKeepAlive() {
    try {
      KeepAlive.setRapid(current);
    } catch (IOException e) {
      throw new JedisConnectionException(e);
    }
  }

  /** Wakes whoever reads or writes; later connects fail. */
  public void cut() {
    cut = true;
    drop();
  }

  /** Wakes whoever reads or writes; a later connect makes a new connection. */
  public void drop() {
    Socket socket = current;
    if (socket != null) {
      dropped = true;
      Dialer.close(socket);
    }
  }

  /** Whether the current connection was ended from this side. */
  public boolean isDropped() {
    return dropped;
  }

  @Override
  public String toString() {
    return address.toString();
  }
}
