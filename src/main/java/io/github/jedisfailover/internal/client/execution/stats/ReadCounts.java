package io.github.jedisfailover.internal.client.execution.stats;

import io.github.jedisfailover.internal.base.meters.FailoverMeter;
import io.github.jedisfailover.metrics.FailoverMetrics;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Counts the reads that replicas could have served, and why the master served some of them.
 * Thread-safe.
 */
@NullMarked
public final class ReadCounts {

  private final FailoverMetrics metrics;
  private final LongAdder all = new LongAdder();
  private volatile BooleanSupplier masterIsSilent = () -> false;
  private final LongAdder unproven = new LongAdder();
  private final LongAdder withoutReplica = new LongAdder();

  ReadCounts(FailoverMetrics metrics) {
    this.metrics = metrics;
  }

  /**
   * Describes the current loss of read consistency for the health report; empty if there is none.
   */
  public String shortfall() {
    return masterIsSilent.getAsBoolean()
        ? "The master does not answer reads. Replicas serve them and may miss recent writes."
        : "";
  }

  public void watch(BooleanSupplier silence) {
    masterIsSilent = silence;
  }

  public void read() {
    all.increment();
  }

  /**
   * Counts a read that the master has served.
   *
   * @param passedOver whether a replica was skipped because it was not known to have caught up
   */
  public void atMaster(boolean passedOver) {
    (passedOver ? unproven : withoutReplica).increment();
    metrics.measured(FailoverMeter.MASTER_READS, 1, passedOver ? "no-proof" : "no-replica");
  }

  @Override
  public String toString() {
    long reads = all.sum();
    return ("%d eligible for replicas; the master served %d because no replica was known to have"
            + " caught up (%.0f %%) and %d because no replica answered")
        .formatted(
            reads,
            unproven.sum(),
            100.0 * unproven.sum() / Math.max(1, reads),
            withoutReplica.sum());
  }
}
