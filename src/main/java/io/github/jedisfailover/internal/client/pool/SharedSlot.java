package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.connection.LiveConnections;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.connection.SharedNodeSocket;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedConnection;
import io.github.jedisfailover.internal.client.pool.socket.Backoff;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Keeps one shared connection to a node while callers ask for it. Nobody waits for it to be opened:
 * meanwhile they borrow from the pool, which also finds out and tells why a node cannot be reached.
 * One that is in any doubt is replaced, also for a new token. Thread-safe.
 */
@NullMarked
final class SharedSlot {
  private static final Log log = Log.of(SharedSlot.class);

  /** From one opening to the next; longer each time while connections do not last. */
  private static final Backoff BACKOFF = new Backoff(50_000_000, 2_000_000_000);

  /** Callers count as many for so long after they were last seen together. */
  private static final long CROWDED_NANOS = 1_000_000_000;

  private final NodePool pool;
  private final NodeConnectionFactory factory;
  private final LiveConnections live;
  private final NodeDialler dialler;
  private final Multiplexing sharing;
  private final MonotonicClock clock;
  private final boolean whole;
  private final AtomicBoolean opening = new AtomicBoolean();
  private volatile SharedConnection current; // null while there is none
  private volatile long openedAt;
  private volatile long pause = BACKOFF.firstNanos();
  private volatile long crowdedAt;

  /**
   * @param whole whether it is for writes that wait for their copies
   */
  SharedSlot(
      NodePool pool,
      NodeConnectionFactory factory,
      LiveConnections live,
      Multiplexing sharing,
      MonotonicClock clock,
      boolean whole) {
    this.pool = pool;
    this.factory = factory;
    this.live = live;
    this.sharing = sharing;
    this.clock = clock;
    this.whole = whole;
    dialler = new NodeDialler(pool, factory, live);
    openedAt = clock.nanos() - 2 * BACKOFF.longestNanos();
    crowdedAt = openedAt;
  }

  /**
   * @param always else only from when callers wait for the pool until they come one by one again
   * @return {@code null} if the caller has to borrow a connection
   */
  SharedConnection get(boolean always, long now) {
    if (!always && now - crowdedAt > CROWDED_NANOS) {
      if (pool.waiting() == 0) {
        return null;
      }
      crowdedAt = now;
    }
    SharedConnection shared = current;
    if (shared != null && !shared.isSealed()) {
      NodeConnection connection = (NodeConnection) shared.connection();
      if (factory.isCurrent(connection)
          && !connection.hasNewToken()
          && !live.mayHaveClosed(shared.idleNanos(now))) {
        return shared;
      }
      shared.seal();
    }
    if (now - openedAt >= pause && !pool.isRetired() && opening.compareAndSet(false, true)) {
      pause = now - openedAt > 2 * pause ? BACKOFF.firstNanos() : BACKOFF.after(pause);
      openedAt = now;
      sharing.start(this::openAndServe);
    }
    return null;
  }

  private void openAndServe() {
    NodeConnection connection = null;
    try {
      SharedConnection shared;
      try {
        connection = dialler.dial();
        connection.socket().widen();
        shared =
            new SharedConnection(
                new SharedNodeSocket(connection, live), pool.mostLent(), whole, clock, this::sent);
        current = shared;
      } finally {
        opening.set(false);
      }
      if (pool.isRetired()) {
        shared.seal(); // it was not there to be seen
      }
      sharing.serve(shared);
    } catch (JedisException | IOException e) {
      log.debug("no shared connection to {}", pool, e);
    } finally {
      if (connection != null) {
        dialler.end(connection);
      }
    }
  }

  private void sent(int calls, long queuedNanos) {
    if (calls > 1) {
      crowdedAt = clock.nanos();
    }
    sharing.sent(pool.role(), calls, queuedNanos);
  }

  /** The one that takes calls. */
  Optional<SharedConnection> open() {
    return Optional.ofNullable(current).filter(shared -> !shared.isSealed());
  }

  /** Whether none waits for replies any more. */
  boolean isClosed() {
    return dialler.open() == 0;
  }

  /** For people; empty while there is none. */
  String describe() {
    return open()
        .map(shared -> "; shared connection" + (whole ? " of replicated writes: " : ": ") + shared)
        .orElse("");
  }
}
