package io.github.jedisfailover.internal.client.execution.consistency;

import org.jspecify.annotations.NullMarked;

/**
 * Decides from a link's reply times whether reads can use its replica without being slowed. Pure.
 *
 * @param referenceNanos the typical reply time of the master, or that of the fastest replica if it
 *     is longer. The master needs that replica as its witness, so it could not serve any faster.
 */
@NullMarked
record WitnessRule(long referenceNanos) {
  private static final long PATIENCE_NANOS = 20_000_000;

  /** A busy client alone causes differences of this size. */
  private static final long TOLERANCE_NANOS = 3_000_000;

  /** The states of a node, from the best to the worst. */
  enum State {
    PROMPT,
    /** Its replies usually take much longer than the reference. */
    SLOW,
    /** A reply is overdue. */
    SILENT,
    FAILED
  }

  /** Returns how long a read waits for a witness while another node could replace it. */
  long patienceNanos() {
    return PATIENCE_NANOS + 2 * referenceNanos;
  }

  State of(boolean failed, long silentNanos, long typicalNanos) {
    if (failed) {
      return State.FAILED;
    }
    if (silentNanos > patienceNanos()) {
      return State.SILENT;
    }
    return typicalNanos > 2 * referenceNanos + TOLERANCE_NANOS ? State.SLOW : State.PROMPT;
  }
}
