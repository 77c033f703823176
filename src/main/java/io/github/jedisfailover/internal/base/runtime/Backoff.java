package io.github.jedisfailover.internal.base.runtime;

import org.jspecify.annotations.NullMarked;

/**
 * Computes a pause that doubles with each repeated failure. The caller keeps the current pause and
 * decides when the sequence starts again.
 */
@NullMarked
public record Backoff(long firstNanos, long longestNanos) {
  /** Returns the pause that follows {@code previousNanos}, which is 0 if there was none. */
  public long after(long previousNanos) {
    return Math.min(Math.max(firstNanos, 2 * previousNanos), longestNanos);
  }

  /** Returns the pause after this many doublings of the first one. */
  public long doubled(int times) {
    return (long) Math.min(longestNanos, Math.scalb((double) firstNanos, times));
  }
}
