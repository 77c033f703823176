package io.github.jedisfailover.internal.client.execution.batch;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.execution.call.Attempt.Lender;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.LeaseFailedException;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Gives a commit a temporary connection if the pool stays full. The commit waits for the pool and
 * for the reserve alternately, because either may become free first. Each wait starts at the end of
 * a queue, so the waits become longer. Thread-safe.
 */
@NullMarked
final class CommitReserve implements Lender {
  private static final int CONNECTIONS = 2;

  /** A pool that is merely busy has a free connection within this time. */
  private static final long FIRST_WAIT_NANOS = 100_000_000;

  private final Semaphore permits = new Semaphore(CONNECTIONS, true);
  private final MonotonicClock clock;

  CommitReserve(MonotonicClock clock) {
    this.clock = clock;
  }

  @Override
  public NodeConnection borrow(NodePool pool, Duration maxWait, @Nullable BooleanSupplier worth) {
    long end = clock.nanos() + maxWait.toNanos();
    long wait = Math.min(FIRST_WAIT_NANOS, left(end) / 4);
    while (wait > 0) {
      NodeConnection pooled = pool.tryBorrow(Duration.ofNanos(wait));
      if (pooled != null) {
        return pooled;
      }
      if (worth != null && !worth.getAsBoolean()) {
        break;
      }
      if (acquire(Math.min(wait, left(end)))) {
        try {
          return pool.borrowExtra(permits::release);
        } catch (LeaseFailedException e) {
          // A server at maxclients still serves the pool's connections. If the pool stays full,
          // this throws, and the commit's retry connects again.
          return pool.borrow(Duration.ofNanos(left(end) / 2), worth);
        }
      }
      wait = Math.min(2 * wait, left(end) / 2);
    }
    return pool.borrow(Duration.ofNanos(left(end)), worth);
  }

  private long left(long end) {
    return Math.max(0, end - clock.nanos());
  }

  private boolean acquire(long nanos) {
    try {
      return permits.tryAcquire(nanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new JedisException("Interrupted while waiting for a connection", e);
    }
  }
}
