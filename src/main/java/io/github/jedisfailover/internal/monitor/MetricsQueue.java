package io.github.jedisfailover.internal.monitor;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.metrics.MeterDefinition;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Records a monitor's measurements on a separate thread, because the application's code may hang.
 */
@NullMarked
public final class MetricsQueue {
  private static final Log log = Log.of(MetricsQueue.class);
  private static final int CAPACITY = 1_000;

  private final FailoverMetrics metrics;
  private final BlockingQueue<Consumer<FailoverMetrics>> queue = new ArrayBlockingQueue<>(CAPACITY);

  public MetricsQueue(FailoverMetrics metrics) {
    this.metrics = metrics;
  }

  /** Starts no thread if there are no metrics. */
  public void start(DaemonThreads threads) {
    if (metrics != FailoverMetrics.NONE) {
      threads.startLasting("figures", () -> run(threads));
    }
  }

  /** Never blocks. The measurement is dropped if the queue is full. */
  public void add(Consumer<FailoverMetrics> measurement) {
    if (metrics != FailoverMetrics.NONE) {
      queue.offer(measurement);
    }
  }

  /** As {@link FailoverMetrics#measured}. Without metrics, a failover links no code for this. */
  public void measured(MeterDefinition meter, long amount, String... tags) {
    if (metrics != FailoverMetrics.NONE) {
      queue.offer(recorder -> recorder.measured(meter, amount, tags));
    }
  }

  private void run(DaemonThreads threads) {
    while (!threads.isClosed()) {
      try {
        queue.take().accept(metrics);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      } catch (RuntimeException e) {
        log.error("[{}] Internal error in the monitor. Please report this bug", threads.owner(), e);
      }
    }
  }
}
