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
  private final LongAdder withoutWitness = new LongAdder();

  ReadCounts(FailoverMetrics metrics) {
    this.metrics = metrics;
  }

  /**
   * Describes the current loss of read consistency for the health report; empty if there is none.
   */
  public String shortfall() {
    return masterIsSilent.getAsBoolean()
        ? "The master does not answer reads. Replicas serve them and may miss unreplicated writes."
        : "";
  }

  public void watch(BooleanSupplier silence) {
    masterIsSilent = silence;
  }

  public void read() {
    all.increment();
  }

  /** Counts a read that the master has served. */
  public void atMaster(MasterReadCause cause) {
    LongAdder count =
        switch (cause) {
          case NO_PROOF -> unproven;
          case NO_REPLICA -> withoutReplica;
          case NO_WITNESS, SLOW_WITNESS -> withoutWitness;
        };
    count.increment();
    metrics.measured(FailoverMeter.MASTER_READS, 1, cause.tag());
  }

  @Override
  public String toString() {
    long reads = all.sum();
    return ("%d eligible for replicas; the master served %d because no replica was known to have"
            + " caught up (%.0f %%), %d because a witness was missing or slow, and %d because no replica answered")
        .formatted(
            reads,
            unproven.sum(),
            100.0 * unproven.sum() / Math.max(1, reads),
            withoutWitness.sum(),
            withoutReplica.sum());
  }
}
