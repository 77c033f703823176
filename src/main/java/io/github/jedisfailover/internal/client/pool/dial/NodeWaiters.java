package io.github.jedisfailover.internal.client.pool.dial;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.socket.TimeoutWatch;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisException;

/**
 * The callers that wait for a node which refuses connections. While there are any, one thread
 * connects for all of them, and reports the node to the topology source. Thread-safe.
 */
@NullMarked
public final class NodeWaiters {
  /** A caller wakes this often, to notice a changed setting or a lasting obstacle. */
  public static final long LONGEST_SLEEP_NANOS = 1_000_000_000;

  /** No topology source checks a node more often than this. */
  private static final long REPORT_INTERVAL_NANOS = 40_000_000;

  /** After an open connection was in use, callers retry for this long to get it. */
  private static final long IN_USE_NANOS = 1_000_000_000;

  /** If no thread can be started, each caller connects by itself at this interval. */
  private static final long UNAIDED_NANOS = 100_000_000;

  private final NodeAddress node;
  private final DialGate gate;
  private final Runnable dial;
  private final TimeoutWatch threads;
  private final MonotonicClock clock;
  private final String role;
  private final Runnable work = this::redial;
  private final AtomicReference<CountDownLatch> change =
      new AtomicReference<>(new CountDownLatch(1));
  private final AtomicInteger waiting = new AtomicInteger();
  private final AtomicBoolean redialling = new AtomicBoolean();
  private final AtomicLong reportedAt;
  private volatile Consumer<NodeAddress> source = address -> {};
  private volatile long usedAt;
  private volatile boolean closed;

  /**
   * @param dial opens a connection through the gate and closes it, or throws
   */
  public NodeWaiters(
      NodeAddress node, DialGate gate, Runnable dial, TimeoutWatch threads, MonotonicClock clock) {
    this.node = node;
    this.gate = gate;
    this.dial = dial;
    this.threads = threads;
    this.clock = clock;
    role = "redial-" + node;
    usedAt = clock.nanos() - IN_USE_NANOS;
    reportedAt = new AtomicLong(clock.nanos() - REPORT_INTERVAL_NANOS);
    gate.onEnd(this::wake);
  }

  public boolean isRefusing() {
    return gate.isRefusing() && !closed;
  }

  /** Returns whether a retry is certain to fail, because no open connection is in use either. */
  public boolean isRetryFutile() {
    return isRefusing() && clock.nanos() - usedAt >= IN_USE_NANOS;
  }

  /** Records that an open connection has become available to callers. */
  public void connectionAvailable() {
    if (gate.isRefusing()) {
      boolean sleeping = isRetryFutile();
      usedAt = clock.nanos();
      if (sleeping) {
        wake();
      }
    }
  }

  /** Reports a failure to the topology source, unless the same refusals were just reported. */
  public void report(Consumer<NodeAddress> trouble) {
    if (gate.isRefusing()) {
      long now = clock.nanos();
      long last = reportedAt.get();
      if (now - last < REPORT_INTERVAL_NANOS || !reportedAt.compareAndSet(last, now)) {
        return;
      }
    }
    trouble.accept(node);
  }

  /** Returns the signal of the next {@link #wake}. Get it before testing the reason to sleep. */
  public CountDownLatch nextChange() {
    return Objects.requireNonNull(change.get());
  }

  /** Wakes all callers, for example because the topology has changed. */
  public void wake() {
    change.getAndSet(new CountDownLatch(1)).countDown();
  }

  /**
   * Sleeps until the signal or the end of the refusals.
   *
   * @return false if the time has run out
   * @throws JedisException if the thread is interrupted. The flag stays set.
   */
  public boolean await(CountDownLatch signal, long nanos, Consumer<NodeAddress> trouble) {
    waiting.incrementAndGet();
    try {
      if (!isRefusing()) {
        return true;
      }
      if (startRedialling(trouble)) {
        return signal.await(nanos, TimeUnit.NANOSECONDS);
      }
      return signal.await(Math.min(nanos, UNAIDED_NANOS), TimeUnit.NANOSECONDS)
          || nanos > UNAIDED_NANOS;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new JedisException("Interrupted while waiting for a new topology", e);
    } finally {
      waiting.decrementAndGet();
    }
  }

  /**
   * Returns whether no process has listened at the node's address at this time or later. If the
   * latest refusal is older, this waits for the next attempt.
   */
  public boolean awaitRefusalSince(long nanos, long mostNanos, Consumer<NodeAddress> trouble) {
    if (mostNanos > 0 && isRefusing() && !gate.hasRefusedSince(nanos)) {
      waiting.incrementAndGet();
      try {
        if (startRedialling(trouble)) {
          gate.awaitResultSince(nanos, mostNanos);
        }
      } finally {
        waiting.decrementAndGet();
      }
    }
    return gate.hadNoListenerSince(nanos);
  }

  private boolean startRedialling(Consumer<NodeAddress> trouble) {
    if (!redialling.compareAndSet(false, true)) {
      return true;
    }
    source = trouble;
    if (threads.tryStart(role, work)) {
      return true;
    }
    redialling.set(false);
    return false;
  }

  private void redial() {
    boolean failed = true;
    try {
      // A caller that arrives while the flag is being cleared starts no thread.
      do {
        dialWhileNeeded();
        redialling.set(false);
      } while (isNeeded() && redialling.compareAndSet(false, true));
      failed = false;
    } finally {
      if (failed) {
        redialling.set(false);
        wake();
      }
    }
  }

  private void dialWhileNeeded() {
    while (isNeeded()) {
      long nanos = gate.nanosUntilTurn();
      if (nanos == 0) {
        try {
          dial.run();
        } catch (RuntimeException e) {
          report(source);
        }
        nanos = DialRule.INTERVAL_NANOS;
      }
      LockSupport.parkNanos(this, nanos);
    }
  }

  private boolean isNeeded() {
    return waiting.get() > 0 && isRefusing() && !Thread.currentThread().isInterrupted();
  }

  /** Wakes all callers, and lets none sleep again. */
  public void close() {
    closed = true;
    wake();
  }
}
