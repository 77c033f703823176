package io.github.jedisfailover.internal.discovery.lease;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.internal.base.connection.LinkSocket;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisException;

/** A voter of another JVM, or a Redis Sentinel, over a connection that is kept while it is used. */
@NullMarked
public final class RemoteVoter implements LeaseVoter {
  private static final int TIMEOUT_MILLIS = 1_000;

  private final String masterName;
  private final LinkSocket socket;
  private Connection connection;

  /**
   * @param login credentials, TLS and address mapping
   */
  public RemoteVoter(NodeAddress voter, String masterName, JedisClientConfig login) {
    this.masterName = masterName;
    this.socket =
        new LinkSocket(
            voter, new LinkConfig(login, "observer-lease", TIMEOUT_MILLIS, TIMEOUT_MILLIS));
  }

  @Override
  public Optional<VoterStatus> ask(NodeAddress master) {
    try {
      if (connection == null) {
        connection = socket.connect();
      }
      return LeaseQueries.ask(connection, masterName, master);
    } catch (JedisException e) {
      release();
      throw e;
    }
  }

  @Override
  public void release() {
    Connection old = connection;
    connection = null;
    if (old != null) {
      Connections.close(old);
    }
  }

  @Override
  public void close() {
    socket.cut();
  }
}
