package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.base.meters.FailoverMeter;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedConnection;
import io.github.jedisfailover.internal.client.pool.socket.TimeoutWatch;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.topology.NodeRole;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Holds what the shared connections of one client have in common: threads, statistics and the keys
 * with large values. Thread-safe.
 */
@NullMarked
public final class Multiplexing {
  private static final int SLOTS = 4_096;
  private static final long LARGE_NANOS = 600_000_000_000L;

  private final FailoverMetrics metrics;
  private final TimeoutWatch timeouts;
  private final LongAdder calls = new LongAdder();
  private final LongAdder batches = new LongAdder();
  private final LongAdder pooled = new LongAdder();
  private final QueueingAdvice advice = new QueueingAdvice();
  private volatile @Nullable DaemonThreads threads; // Null until the client starts.
  // By key hash; null until a value is large.
  private volatile @Nullable AtomicLongArray largeUntil;

  Multiplexing(FailoverMetrics metrics, TimeoutWatch timeouts) {
    this.timeouts = timeouts;
    this.metrics = metrics;
  }

  public QueueingAdvice advice() {
    return advice;
  }

  void use(DaemonThreads own) {
    threads = own;
  }

  void start(Runnable connection) {
    Objects.requireNonNull(threads).startSoon("shared", connection);
  }

  void serve(SharedConnection connection) {
    timeouts.serve(connection);
  }

  void sent(NodeRole role, int size, long queuedNanos) {
    calls.add(size);
    batches.increment();
    if (metrics != FailoverMetrics.NONE) {
      metrics.measured(FailoverMeter.SHARED_CALLS, size, tag(role));
      metrics.measured(FailoverMeter.SHARED_BATCHES, queuedNanos, tag(role));
    }
  }

  /** Counts a call that was eligible for a shared connection but borrows one from the pool. */
  public void bypassed(NodeRole role) {
    pooled.increment();
    metrics.measured(FailoverMeter.SHARED_BYPASSED, 1, tag(role));
  }

  private static String tag(NodeRole role) {
    return role == NodeRole.MASTER ? "master" : "replica";
  }

  /** Sends the calls for this key, and for keys with the same slot, to the pool for ten minutes. */
  public void noteLarge(int keyHash, long now) {
    AtomicLongArray slots = largeUntil;
    if (slots == null) {
      slots = new AtomicLongArray(SLOTS);
      largeUntil = slots; // A key that a race loses is recorded by its next call.
    }
    slots.set(Math.floorMod(keyHash, SLOTS), now + LARGE_NANOS | 1);
  }

  public boolean knowsLarge() {
    return largeUntil != null;
  }

  /** Returns whether a recent call for this key had a large value. */
  public boolean isLarge(int keyHash, long now) {
    AtomicLongArray slots = largeUntil;
    long until = slots == null ? 0 : slots.get(Math.floorMod(keyHash, SLOTS));
    return until != 0 && until - now > 0;
  }

  @Override
  public String toString() {
    return "%d calls in %d batches; %d more were eligible but used the pool"
        .formatted(calls.sum(), batches.sum(), pooled.sum());
  }
}
