package io.github.jedisfailover.testsupport;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.internal.base.meters.FailoverMeter;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.metrics.MeterDefinition;
import java.time.Duration;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.DoubleSupplier;

/** Records a client's metrics for shared (multiplexed) connections. */
public final class SharedCounts implements FailoverMetrics {
  private final LongAdder shared = new LongAdder();
  private final LongAdder bypassed = new LongAdder();
  private final LongAccumulator largestBatch = new LongAccumulator(Math::max, 0);
  private volatile DoubleSupplier queue;

  @Override
  public void measured(MeterDefinition meter, long amount, String... tags) {
    if (meter == FailoverMeter.SHARED_CALLS) {
      shared.add(amount);
      largestBatch.accumulate(amount);
    } else if (meter == FailoverMeter.SHARED_BYPASSED) {
      bypassed.add(amount);
    }
  }

  @Override
  public void gauge(MeterDefinition meter, DoubleSupplier value, String... tags) {
    if (meter == FailoverMeter.SHARED_QUEUE) {
      queue = value;
    }
  }

  public long shared() {
    return shared.sum();
  }

  public long largestBatch() {
    return largestBatch.get();
  }

  public long bypassed() {
    return bypassed.sum();
  }

  public void awaitQueued(int calls) {
    await(calls + " calls in the queue").until(() -> queue.getAsDouble() == calls);
  }

  /**
   * Runs the call once and returns whether it used a shared connection. No other thread may use the
   * client meanwhile.
   */
  public boolean shares(Runnable call) {
    long before = shared();
    call.run();
    return shared() > before;
  }

  /** The first calls borrow a connection while the shared one is opened. */
  public void repeatUntilShared(Runnable call) {
    await("a call that shares a connection")
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(5))
        .atMost(Waits.DEFAULT)
        .until(() -> shares(call));
  }
}
