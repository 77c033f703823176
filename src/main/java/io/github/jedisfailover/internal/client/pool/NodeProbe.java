package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.base.connection.Dialer;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.client.pool.connection.LiveConnections;
import io.github.jedisfailover.internal.client.pool.connection.NodeEvidence;
import io.github.jedisfailover.internal.client.pool.socket.TimeoutWatch;
import io.github.jedisfailover.topology.NodeRole;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Checks on a connection outside the pool whether a node responds, and reports to its {@link
 * NodeEvidence}. Only socket operations are timed, so slow credentials and JVM pauses do not count
 * against the node. The probe runs on a thread of its own, which ends when the node responds.
 * Thread-safe.
 */
@NullMarked
public final class NodeProbe implements TimeoutWatch.Timer {
  /** A node that has sent nothing for this long, in addition to a round trip, is probed. */
  private static final int DELAY_MILLIS = 20;

  /**
   * The delay for a while after the node has answered a probe. If many clients reconnected at each
   * short stall, their TLS handshakes would cause the next one.
   */
  private static final int CALM_DELAY_MILLIS = 80;

  /** The delay at a replica, where only reads that may be slow ask for a probe. */
  private static final int REPLICA_DELAY_MILLIS = 120;

  private static final long CALM_NANOS = 5_000_000_000L;

  private static final int TIMEOUT_MILLIS = 80;

  /** The timeout until a round trip has been measured. */
  private static final int FIRST_TIMEOUT_MILLIS = 480;

  /** The timeout of a second attempt to connect, because one lost packet must not abort a read. */
  private static final int CONFIRMATION_MILLIS = 200;

  /** The timeout while the node is unresponsive. Short ones would fill its listen queue. */
  private static final int RECOVERY_TIMEOUT_MILLIS = 2_000;

  /** Limits how often a healthy node has to accept a connection. */
  private static final long INTERVAL_NANOS = 100_000_000;

  private static final long DOWN_NANOS = 1_000_000_000;

  private static final Log log = Log.of(NodeProbe.class);

  private final NodePool pool;
  private final LiveConnections live;
  private final NodeEvidence evidence;
  private final TimeoutWatch watch;
  private final MonotonicClock clock;
  private final AtomicLong expectedAt = new AtomicLong(); // 0 while no read waits.
  private final AtomicReference<@Nullable CountDownLatch> running = new AtomicReference<>();
  private final AtomicBoolean connecting = new AtomicBoolean();
  private volatile long dueAt;
  private volatile long failingSince; // 0 unless the first probe has ended and others follow.

  /**
   * Whether a caller needs the result. Until then only a hang counts, because reads have a better
   * choice than any replica if the master has exited: the replica with the highest offset.
   */
  private volatile boolean requested;

  NodeProbe(NodePool pool, LiveConnections live, TimeoutWatch watch, MonotonicClock clock) {
    this.pool = pool;
    this.live = live;
    this.evidence = live.evidence();
    this.watch = watch;
    this.clock = clock;
    dueAt = clock.nanos() - CALM_NANOS;
  }

  /** Probes the node soon, unless it sends something. */
  public void expectReply() {
    expectReply(clock.nanos());
  }

  void expectReply(long now) {
    long known = expectedAt.get();
    if ((known == 0 || evidence.heardAt() - known > 0) && expectedAt.getAndSet(now | 1) == 0) {
      watch.expect(now + delayMillis(now) * 1_000_000L);
    }
  }

  private int delayMillis(long now) {
    if (pool.role() != NodeRole.MASTER) {
      return REPLICA_DELAY_MILLIS;
    }
    return now - dueAt < CALM_NANOS ? CALM_DELAY_MILLIS : DELAY_MILLIS;
  }

  @Override
  public long check(long now) {
    long expected = expectedAt.get();
    if (expected == 0) {
      return Long.MAX_VALUE;
    }
    long heardAfter = evidence.heardAt() - expected;
    int millis = delayMillis(now);
    long delay = evidence.plusRoundTrip(millis, millis) * 1_000_000L;
    long left = expected + Math.max(0, heardAfter) + delay - now;
    if (left > 0 && heardAfter < INTERVAL_NANOS) {
      return left;
    }
    // The time of the last input is not exact, and that input may have been for another call.
    if (left <= 0
        && (live.awaitReplies()
            || pool.longReads().areInFlight()
            || pool.waiting() > 0
            || heardAfter < -1_000_000)) {
      start();
    }
    return expectedAt.compareAndSet(expected, 0) ? Long.MAX_VALUE : delay;
  }

  /**
   * Probes the node, unless it has just answered a probe or is known to be unresponsive.
   *
   * @param waitNanos how long the caller can wait. An interrupt ends the wait and stays set.
   * @return false if the node is known to be unresponsive
   */
  public boolean responds(long waitNanos) {
    if (clock.nanos() - dueAt >= 0) {
      requested = true;
      start();
    }
    awaitResult(waitNanos);
    return !evidence.isUnresponsive();
  }

  /** Has the open connections checked before their next use, as a full socket timeout does. */
  public void checkOpenConnections() {
    live.timedOut();
  }

  /** Waits for a running probe, unless the node has sent something recently. */
  public void awaitResultIfSilent(long waitNanos) {
    if (clock.nanos() - evidence.heardAt() > DELAY_MILLIS * 1_000_000L) {
      awaitResult(waitNanos);
    }
  }

  /** Returns whether the node has been unresponsive for longer than a short stall takes. */
  public boolean isDown() {
    long since = failingSince;
    return since != 0
        && clock.nanos() - since > DOWN_NANOS
        && evidence.isUnresponsive()
        && !evidence.isBusy();
  }

  private void awaitResult(long waitNanos) {
    CountDownLatch result = running.get();
    try {
      if (result != null) {
        result.await(Math.min(waitNanos, 3_000_000L * timeoutMillis()), TimeUnit.NANOSECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Opens a pooled connection if the node responds, for calls whose deadline is shorter than a
   * handshake.
   */
  public void connectInBackground() {
    String role = "connect-" + pool.address();
    Runnable work = this::connect; // Nothing may throw while the flag is set.
    if (connecting.compareAndSet(false, true) && !watch.tryStart(role, work)) {
      connecting.set(false);
    }
  }

  private void connect() {
    try {
      pool.ping(RECOVERY_TIMEOUT_MILLIS, false); // A hung node must not occupy a place in the pool.
      pool.addIdle();
    } catch (Exception e) {
      log.debug("cannot open a connection to {}", pool, e);
    } finally {
      connecting.set(false);
    }
  }

  private int timeoutMillis() {
    return evidence.plusRoundTrip(TIMEOUT_MILLIS, FIRST_TIMEOUT_MILLIS);
  }

  private void start() {
    CountDownLatch result = new CountDownLatch(1);
    if (!pool.isRetired() && running.compareAndSet(null, result)) {
      boolean started = false;
      try {
        started = watch.tryStart("ping-" + pool.address(), () -> run(result));
      } finally {
        if (!started) {
          end(result); // A later read tries again.
        }
      }
    }
  }

  private void run(CountDownLatch result) {
    try {
      // Open connections do not depend on DNS, so the first probe must not either.
      boolean reached = ping(timeoutMillis(), !pool.needsNewConnection());
      failingSince = clock.nanos() | 1;
      if (!reached && pool.longReads().areInFlight()) {
        abortReadsIfUnreachable();
      }
      while (evidence.isUnresponsive() && !pool.isRetired()) {
        result.countDown();
        requested = true;
        ping(RECOVERY_TIMEOUT_MILLIS, false);
        if (evidence.isUnresponsive() && !DaemonThreads.pause(INTERVAL_NANOS / 1_000_000)) {
          return;
        }
      }
    } finally {
      end(result);
    }
  }

  /**
   * The kernel of a busy server still accepts connections. Later probes prove less, because its
   * listen queue fills during a long command.
   */
  private void abortReadsIfUnreachable() {
    long heardAt = evidence.heardAt();
    requested = true;
    if (!ping(evidence.plusRoundTrip(CONFIRMATION_MILLIS, FIRST_TIMEOUT_MILLIS), true)
        && evidence.heardAt() == heardAt) {
      pool.longReads().abort();
    }
  }

  private void end(CountDownLatch result) {
    requested = false;
    failingSince = 0;
    running.set(null);
    result.countDown();
  }

  /** Returns false if not even the host has answered. */
  private boolean ping(int millis, boolean atKnownAddress) {
    evidence.probeBegins();

    try {
      pool.ping(millis, atKnownAddress);
      answered();
      return true;
    } catch (RuntimeException e) {
      if (Dialer.hasCause(e, SocketTimeoutException.class::isInstance)) {
        evidence.probeUnanswered(clock.nanos() - TIMEOUT_MILLIS * 1_000_000L);
      } else if (!isOutage(e)) {
        answered();
      } else if (requested && !pool.isRetired()) {
        evidence.probeRefused();
      }
      return !Dialer.isUnreachable(e);
    }
  }

  private void answered() {
    dueAt = clock.nanos() + INTERVAL_NANOS;
    evidence.heard();
    evidence.served();
  }

  /**
   * If the node only rejects new connections, as it does at maxclients, the open ones still work.
   */
  private boolean isOutage(RuntimeException failure) {
    return !Dialer.hasCause(failure, cause -> isError(cause, ServerError.NOPERM))
        && (Dialer.hasCause(failure, NodeProbe::cannotServe) || pool.needsNewConnection());
  }

  private static boolean cannotServe(Throwable failure) {
    return isError(failure, ServerError.LOADING)
        || isError(failure, ServerError.BUSY)
        || failure instanceof UnknownHostException
        || failure instanceof ConnectException
        || failure instanceof NoRouteToHostException;
  }

  private static boolean isError(Throwable failure, ServerError kind) {
    return failure instanceof JedisDataException reply && ServerError.of(reply) == kind;
  }
}
