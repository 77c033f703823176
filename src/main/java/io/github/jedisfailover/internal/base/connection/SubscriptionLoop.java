package io.github.jedisfailover.internal.base.connection;

import io.github.jedisfailover.internal.base.runtime.ClosableGate;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.WarnPace;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisException;

/** Keeps a monitor subscribed on one node. One thread runs the loop and calls the subclass. */
@NullMarked
public abstract class SubscriptionLoop implements Runnable {
  /** The delay after a failure that an immediate retry would not fix. */
  protected static final long REJECTED_MILLIS = 1_000;

  private static final Log log = Log.of(SubscriptionLoop.class);

  protected final String owner;
  protected final LinkSocket socket;
  private final ClosableGate gate = new ClosableGate();
  private final WarnPace warnings = new WarnPace();

  protected SubscriptionLoop(String owner, LinkSocket socket) {
    this.owner = owner;
    this.socket = socket;
  }

  /** Sends the commands that subscribe on a new connection. */
  protected abstract void subscribe(Connection connection);

  /** Handles a message or the confirmation of a subscription. */
  protected abstract void received(List<String> parts);

  /**
   * Returns the milliseconds until the next attempt.
   *
   * @param connected whether {@link #subscribe} was called in this attempt
   */
  protected abstract long failed(JedisException failure, boolean connected);

  @Override
  public final void run() {
    try {
      long pause = 0;
      while (gate.pause(pause)) {
        pause = listen();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private long listen() {
    Connection connection = null;
    try {
      connection = socket.connect();
      subscribe(connection);
      while (!gate.isClosed()) {
        received(Connections.texts(connection.getOne()));
      }
      return 0;
    } catch (LocalConnectException e) {
      if (!gate.isClosed() && warnings.due()) {
        log.warn(
            "[{}] Cannot connect to {} because of an exception in this JVM. The monitor retries",
            owner,
            socket,
            e);
      }
      return REJECTED_MILLIS;
    } catch (JedisException e) {
      log.debug("[{}] No subscription on {}: {}", owner, socket, Connections.reason(e));
      return failed(e, connection != null);
    } finally {
      socket.drop();
    }
  }

  /** Replaces the connection. Thread-safe. */
  public final void reconnect() {
    socket.drop();
  }

  /** Ends the loop. Thread-safe. */
  public final void close() {
    gate.close();
    socket.cut();
  }
}
