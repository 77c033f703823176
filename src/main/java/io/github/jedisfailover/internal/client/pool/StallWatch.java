package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.client.pool.connection.LiveConnections;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedConnection;
import io.github.jedisfailover.internal.client.pool.socket.WatchedSocket;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Lets the sent writes of one pool wait beyond the socket timeout. The timeout still starts the
 * connection check and the pause timer. A change of the master ends the wait, because it closes the
 * pool's sockets. Thread-safe.
 */
@NullMarked
public final class StallWatch {
  private static final Log log = Log.of(StallWatch.class);

  private final LiveConnections live;
  private final Runnable checkIdleConnection;
  private final AtomicBoolean checking = new AtomicBoolean();
  private volatile Runnable onStall = () -> {};

  /**
   * @param checkIdleConnection uses an idle connection, which shows whether a firewall has
   *     forgotten it
   */
  public StallWatch(LiveConnections live, Runnable checkIdleConnection) {
    this.live = live;
    this.checkIdleConnection = checkIdleConnection;
    live.onStall(this::stallBegins);
  }

  /** Sets the action that reports a stall to the topology source. */
  public void onStall(Runnable report) {
    onStall = report;
  }

  /** Extends the reads of a shared connection for its writes, and releases its other calls. */
  public void watch(NodeConnection connection, SharedConnection shared) {
    WatchedSocket socket = connection.socket().watched();
    if (!socket.isSelectable()) {
      return; // The reader could not leave without closing the socket.
    }
    socket.releaseReaderIf(shared::hasReaderTimedOut);
    connection
        .timeouts()
        .extendWhile(
            now -> {
              boolean extended = shared.awaitsWrite(now) && connection.timeouts().outlastsTimeout();
              if (extended) {
                shared.stalled(now);
                socket.wakeReader();
              }
              return extended;
            });
  }

  private void stallBegins() {

    if (checking.compareAndSet(false, true) && !live.tryStart("stall", this::check)) {
      checking.set(false);
    }
  }

  private void check() {
    try {
      onStall.run();
      checkIdleConnection.run();
    } catch (JedisException e) {
      log.debug("an idle connection to the stalled master gets no reply either", e);
    } finally {
      checking.set(false);
    }
  }
}
