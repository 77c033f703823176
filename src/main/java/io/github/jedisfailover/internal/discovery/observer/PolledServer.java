package io.github.jedisfailover.internal.discovery.observer;

import io.github.jedisfailover.internal.base.connection.KeptConnection;
import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Polls one node or monitor with one query during an election. An unreachable server is skipped for
 * some rounds, because each attempt delays the other servers by the timeout. Not thread-safe.
 */
@NullMarked
final class PolledServer<T> implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 250;
  private static final int SKIPPED_ROUNDS = 5;

  private final NodeAddress address;
  private final KeptConnection connection;
  private final Function<Connection, T> query;
  private int roundsToSkip;

  PolledServer(NodeAddress address, JedisClientConfig login, Function<Connection, T> query) {
    this.address = address;
    this.query = query;
    this.connection =
        new KeptConnection(
            address, new LinkConfig(login, "observer", TIMEOUT_MILLIS, TIMEOUT_MILLIS));
  }

  NodeAddress address() {
    return address;
  }

  /** The result of the query; empty if it fails or the server is skipped in this round. */
  Optional<T> ask() {
    if (roundsToSkip > 0) {
      roundsToSkip--;
      return Optional.empty();
    }
    boolean reused = connection.isOpen();
    try {
      return Optional.of(connection.ask(query));
    } catch (JedisException e) {
      if (reused) {
        return ask(); // The clients of a node are disconnected when its role changes.
      }
      roundsToSkip = SKIPPED_ROUNDS;
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    connection.release();
  }
}
