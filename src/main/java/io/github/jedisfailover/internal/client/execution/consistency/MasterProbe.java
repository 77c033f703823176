package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.execution.route.Routes;
import io.github.jedisfailover.internal.client.pool.NodePool;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Checks on a connection outside the pool whether the master responds. Only socket operations are
 * timed, so slow name lookups, slow credentials and JVM pauses do not count against the master. One
 * probe runs at a time, on a short-lived thread, so that callers keep their deadlines. Thread-safe.
 */
@NullMarked
public final class MasterProbe {
  /** Limits how often a healthy master has to accept a connection. */
  private static final long INTERVAL_NANOS = 100_000_000;

  private final Routes routes;
  private final CausalReads replies;
  private final MonotonicClock clock;
  private final DaemonThreads threads;
  private final AtomicReference<CountDownLatch> latest =
      new AtomicReference<>(new CountDownLatch(0));
  private volatile long dueAt;

  public MasterProbe(
      Routes routes, CausalReads replies, MonotonicClock clock, DaemonThreads threads) {
    this.routes = routes;
    this.replies = replies;
    this.clock = clock;
    this.threads = threads;
    dueAt = clock.nanos();
  }

  /**
   * Starts a probe, unless one is running or has just ended.
   *
   * @param unanswered runs if the master does not respond, or if there is no master
   */
  void start(int timeoutMillis, Runnable unanswered) {
    Lane master = routes.master();
    if (master == null) {
      unanswered.run();
      return;
    }
    CountDownLatch last = Objects.requireNonNull(latest.get());
    CountDownLatch done = new CountDownLatch(1);
    if (last.getCount() == 0 && clock.nanos() - dueAt >= 0 && latest.compareAndSet(last, done)) {
      try {
        threads.start("master-probe", () -> run(master.pool(), timeoutMillis, unanswered, done));
      } catch (IllegalStateException | OutOfMemoryError e) {
        end(done); // The client is closed, or no thread is available. A later read tries again.
      }
    }
  }

  /** Waits for the running probe, if there is one. An interrupt ends the wait and stays set. */
  void await(long nanos) {
    try {
      Objects.requireNonNull(latest.get()).await(nanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void run(NodePool master, int timeoutMillis, Runnable unanswered, CountDownLatch done) {
    long start = clock.nanos();
    try {
      master.ping(timeoutMillis);
    } catch (JedisException e) {
      boolean repliedMeanwhile = clock.nanos() - start > replies.silence();
      if (!repliedMeanwhile && !master.isRetired() && isOutage(master, e)) {
        unanswered.run();
      }
    } finally {
      end(done);
    }
  }

  private void end(CountDownLatch done) {
    dueAt = clock.nanos() + INTERVAL_NANOS;
    done.countDown();
  }

  private static boolean isOutage(NodePool master, Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof JedisDataException reply
          && ServerError.of(reply) == ServerError.NOPERM) {
        return false;
      }
      if (cannotServe(cause)
          || Stream.of(cause.getSuppressed()).anyMatch(MasterProbe::cannotServe)) {
        return true;
      }
    }
    // The master has rejected the probe, as it does at maxclients. Open connections still work.
    return master.needsNewConnection();
  }

  private static boolean cannotServe(Throwable failure) {
    if (failure instanceof JedisDataException reply) {
      ServerError error = ServerError.of(reply);
      return error == ServerError.LOADING || error == ServerError.BUSY;
    }
    return failure instanceof UnknownHostException
        || failure instanceof SocketTimeoutException
        || failure instanceof ConnectException
        || failure instanceof NoRouteToHostException;
  }
}
