package io.github.jedisfailover.internal.client.execution.route;

import io.github.jedisfailover.internal.client.routing.SlowReplicaRule;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.NullMarked;

/**
 * Counts the quick reads of one node for {@link SlowReplicas}, and spaces its trials. Thread-safe.
 */
@NullMarked
public final class ReadDelays {
  private final LongAdder reads = new LongAdder();
  private final LongAdder delayed = new LongAdder();
  private final AtomicLong largeReplyNanos = new AtomicLong();
  private final AtomicLong trialDueAt = new AtomicLong();
  private volatile int trialTurn;

  // Only the thread that closes a window uses these fields.
  private long closedReads;
  private long closedDelayed;

  void count() {
    reads.increment();
  }

  void countDelayed(long now, long readNanos) {
    reads.increment();
    delayed.increment();
    trialDueAt.set(now + SlowReplicaRule.trialPauseNanos(readNanos));
  }

  void countLargeReply(long bytes, long readNanos) {
    largeReplyNanos.addAndGet(SlowReplicaRule.busyNanos(bytes, readNanos));
  }

  long readsInWindow() {
    return reads.sum() - closedReads;
  }

  SlowReplicaRule.Counts closeWindow(long windowNanos) {
    long count = readsInWindow();
    double busyShare = (double) largeReplyNanos.getAndSet(0) / windowNanos;
    SlowReplicaRule.Counts counts =
        new SlowReplicaRule.Counts(
            count, delayed.sum() - closedDelayed, (long) Math.ceil(count * busyShare));
    closedReads += counts.reads();
    closedDelayed += counts.delayed();
    return counts;
  }

  /** Returns whether the read with this turn is the next trial. The node has delayed a read. */
  boolean claimTrial(int turn, long now) {
    long due = trialDueAt.get();
    boolean claimed =
        now - due >= 0
            && Integer.toUnsignedLong(turn - trialTurn) >= SlowReplicaRule.READS_PER_TRIAL
            && trialDueAt.compareAndSet(due, now + SlowReplicaRule.trialPauseNanos(0));
    if (claimed) {
      trialTurn = turn;
    }
    return claimed;
  }
}
