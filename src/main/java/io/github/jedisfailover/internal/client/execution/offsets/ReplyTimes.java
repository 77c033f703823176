package io.github.jedisfailover.internal.client.execution.offsets;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the median of a link's latest reply times, which a single pause does not change. One thread
 * adds the times, and any thread may read the median.
 */
@NullMarked
final class ReplyTimes {
  private static final int SAMPLES = 9;

  private final long[] latest = new long[SAMPLES];
  private final long[] sorted = new long[SAMPLES];
  private int oldest;
  private volatile long median;

  void add(long nanos) {
    latest[oldest] = nanos;
    oldest = (oldest + 1) % SAMPLES;
    System.arraycopy(latest, 0, sorted, 0, SAMPLES);
    Arrays.sort(sorted);
    median = sorted[SAMPLES / 2];
  }

  /** Returns 0 until five times have been added. */
  long median() {
    return median;
  }
}
