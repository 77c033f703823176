package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.client.pool.dial.NodeWaiters;
import org.jspecify.annotations.NullMarked;

/**
 * Decides how long a write sleeps between two checks while it waits for replicas or the lease. The
 * interval grows with the number of waiting callers. Otherwise their checks would take the
 * processors from the threads that can end the wait. Pure.
 */
@NullMarked
public final class PollRule {
  private static final long SHORTEST_NANOS = 5_000_000;

  /** All callers together make about 4000 checks a second. */
  private static final long NANOS_PER_CALLER = 250_000;

  private PollRule() {}

  public static long intervalNanos(int callers) {
    return Math.max(
        SHORTEST_NANOS, Math.min(callers * NANOS_PER_CALLER, NodeWaiters.LONGEST_SLEEP_NANOS));
  }
}
