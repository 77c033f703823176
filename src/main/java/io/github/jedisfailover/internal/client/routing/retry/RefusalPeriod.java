package io.github.jedisfailover.internal.client.routing.retry;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A period in which one master has refused writes with {@code NOREPLICAS}, and accepted none. It
 * decides whether a retry is still worth a caller's thread. Pure and immutable.
 *
 * @param first when the first refusal arrived, in nanoseconds
 * @param last when the latest one arrived
 */
@NullMarked
public record RefusalPeriod(long first, long last) {
  /** Replicas attach sooner after a failover, unless they need a full resynchronization. */
  private static final long LASTING_NANOS = 10_000_000_000L;

  private static final long FORGOTTEN_NANOS = 60_000_000_000L;

  /**
   * Returns the period that contains a new refusal.
   *
   * @param before null if the master has accepted a write since its last refusal, or has had none
   */
  public static RefusalPeriod including(@Nullable RefusalPeriod before, long now) {
    return before == null || before.hasEnded(now)
        ? new RefusalPeriod(now, now)
        : new RefusalPeriod(before.first, now - before.last > 0 ? now : before.last);
  }

  public boolean isLasting(long now) {
    return !hasEnded(now) && last - first >= LASTING_NANOS;
  }

  private boolean hasEnded(long now) {
    return now - last >= FORGOTTEN_NANOS;
  }
}
