package io.github.jedisfailover.internal.base.connection;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisException;

/**
 * A connection to one node or monitor that is opened by the first query, kept for later ones and
 * closed when a query fails. The owner decides when to try again. Only {@link #cut()} may be called
 * by a second thread.
 */
@NullMarked
public final class KeptConnection {
  private final LinkSocket socket;
  private @Nullable Connection connection;

  /** Opens no connection. */
  public KeptConnection(NodeAddress address, JedisClientConfig config) {
    this(new LinkSocket(address, config));
  }

  /** Opens no connection. */
  public KeptConnection(LinkSocket socket) {
    this.socket = socket;
  }

  /**
   * Runs the query, after connecting if necessary.
   *
   * @throws JedisException if connecting or the query fails; the connection is then closed
   */
  public <T> T ask(Function<Connection, T> query) {
    try {
      if (connection == null) {
        connection = socket.connect();
      }
      return query.apply(connection);
    } catch (RuntimeException | Error e) {
      release(); // The next query would read the reply to this one.
      throw e;
    }
  }

  /** Whether the next query reuses a connection, which the server may have closed meanwhile. */
  public boolean isOpen() {
    return connection != null;
  }

  /** Closes the connection. The next query opens a new one. */
  public void release() {
    Connection last = connection;
    connection = null;
    if (last != null) {
      Connections.close(last);
    }
  }

  /** Aborts a query that is in flight, and makes all later ones fail. Thread-safe. */
  public void cut() {
    socket.cut();
  }
}
