package io.github.jedisfailover.internal.base.connection;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisException;

/**
 * One question that is asked again and again over one connection. Who cannot be reached is left out
 * for some rounds: each time costs the others a quarter of a second. Used by one thread.
 */
@NullMarked
public final class KeptConnection<T> implements AutoCloseable {
  private static final int PATIENCE_MILLIS = 250;
  private static final int ROUNDS_LEFT_OUT = 5;

  private final NodeAddress address;
  private final LinkSocket socket;
  private final Function<Connection, T> question;
  private Connection connection;
  private int leftOut;

  public KeptConnection(
      NodeAddress address, JedisClientConfig login, Function<Connection, T> question) {
    this.address = address;
    this.question = question;
    this.socket =
        new LinkSocket(
            address, new LinkConfig(login, "observer", PATIENCE_MILLIS, PATIENCE_MILLIS));
  }

  public NodeAddress address() {
    return address;
  }

  /** Empty if there is no answer. */
  public Optional<T> ask() {
    if (leftOut > 0) {
      leftOut--;
      return Optional.empty();
    }
    boolean kept = connection != null;
    try {
      connection = kept ? connection : socket.connect();
      return Optional.of(question.apply(connection));
    } catch (JedisException e) {
      close();
      if (kept) {
        return ask(); // a change of its role kills the connections to a node
      }
      leftOut = ROUNDS_LEFT_OUT;
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    if (connection != null) {
      Connections.close(connection);
      connection = null;
    }
  }
}
