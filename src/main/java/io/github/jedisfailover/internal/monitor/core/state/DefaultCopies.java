package io.github.jedisfailover.internal.monitor.core.state;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import org.jspecify.annotations.NullMarked;

/** Tracks the {@code copies} that a voter applies at the request of clients. */
@NullMarked
public final class DefaultCopies {
  /** The time that the other voters get to apply the same request. */
  static final long SPREAD_MILLIS = 2_000;

  /** When a client last requested it; {@link Times#NEVER} if no request is in force. */
  public long requestedAt = NEVER;

  /** Since when the group's {@code copies} is the default; {@link Times#NEVER} if it is not. */
  public long appliedAt = NEVER;

  /** Whether the replicas have once been known to have caught up, so that a failover can use it. */
  public boolean usable;

  public boolean isRequested() {
    return requestedAt != NEVER;
  }

  public boolean isApplied() {
    return appliedAt != NEVER;
  }
}
