package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.base.meters.FailoverMeter;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedConnection;
import io.github.jedisfailover.internal.client.pool.socket.TimeoutWatch;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.topology.NodeRole;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.NullMarked;

/** What the shared connections of one client have in common. Thread-safe. */
@NullMarked
public final class Multiplexing {
  private static final int PLACES = 4_096;
  private static final long LARGE_NANOS = 600_000_000_000L;

  private final FailoverMetrics metrics;
  private final TimeoutWatch timeouts;
  private final LongAdder calls = new LongAdder();
  private final LongAdder batches = new LongAdder();
  private final LongAdder pooled = new LongAdder();
  private volatile DaemonThreads threads; // null before the start
  private volatile AtomicLongArray largeUntil; // by the hash of a key; null while none is large

  Multiplexing(FailoverMetrics metrics, TimeoutWatch timeouts) {
    this.timeouts = timeouts;
    this.metrics = metrics;
  }

  void use(DaemonThreads own) {
    threads = own;
  }

  void start(Runnable connection) {
    threads.startSoon("shared", connection);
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

  /** A call that might have shared a connection borrows one. */
  public void bypassed(NodeRole role) {
    pooled.increment();
    metrics.measured(FailoverMeter.SHARED_BYPASSED, 1, tag(role));
  }

  private static String tag(NodeRole role) {
    return role == NodeRole.MASTER ? "master" : "replica";
  }

  /** Calls about this key keep to the pool for ten minutes, and those of a few others with it. */
  public void noteLarge(int keyHash, long now) {
    if (largeUntil == null) {
      largeUntil = new AtomicLongArray(PLACES); // two at once: one is noted the next time
    }
    largeUntil.set(Math.floorMod(keyHash, PLACES), now + LARGE_NANOS | 1);
  }

  public boolean knowsLarge() {
    return largeUntil != null;
  }

  /** Only if {@link #knowsLarge}. */
  public boolean isLarge(int keyHash, long now) {
    long until = largeUntil.get(Math.floorMod(keyHash, PLACES));
    return until != 0 && until - now > 0;
  }

  @Override
  public String toString() {
    return "%d calls in %d batches; %d more were eligible but used the pool"
        .formatted(calls.sum(), batches.sum(), pooled.sum());
  }
}
