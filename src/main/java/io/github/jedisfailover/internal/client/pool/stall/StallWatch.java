package io.github.jedisfailover.internal.client.pool.stall;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.client.pool.connection.LiveConnections;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedConnection;
import io.github.jedisfailover.internal.client.pool.socket.WatchedSocket;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;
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
  }

  /** Sets the action that reports a stall to the topology source. */
  public void onStall(Runnable report) {
    onStall = report;
  }

  /**
   * Extends the reads of a pooled connection up to a deadline, until the connection is returned.
   */
  public void watch(NodeConnection connection, long deadline) {
    connection
        .socket()
        .watched()
        .extendReadsWhile(new Extension(connection, now -> now - deadline < 0));
  }

  /** Extends the reads of a shared connection for its writes, and releases its other calls. */
  public void watch(NodeConnection connection, SharedConnection shared) {
    WatchedSocket socket = connection.socket().watched();
    if (!socket.isSelectable()) {
      return; // The reader could not leave without closing the socket.
    }
    Extension extension = new Extension(connection, shared::awaitsWrite);
    socket.extendReadsWhile(
        now -> {
          boolean extended = extension.test(now);
          if (extended) {
            shared.stalled(now);
            socket.releaseReaderIf(shared::hasReaderTimedOut);
          }
          return extended;
        });
  }

  private void stallBegins() {
    live.timedOut();
    live.evidence().writeStalled();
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

  /** Only the thread that enforces timeouts tests it. */
  private final class Extension implements LongPredicate {
    private final NodeConnection connection;
    private final LongPredicate awaited;
    private boolean begun;

    Extension(NodeConnection connection, LongPredicate awaited) {
      this.connection = connection;
      this.awaited = awaited;
    }

    @Override
    public boolean test(long now) {
      if (!connection.socket().hasConfiguredTimeout()
          || live.isForgotten(connection)
          || !awaited.test(now)) {
        return false;
      }
      if (!begun) {
        begun = true;
        stallBegins();
      }
      return true;
    }
  }
}
