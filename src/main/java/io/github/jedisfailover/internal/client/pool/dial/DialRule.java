package io.github.jedisfailover.internal.client.pool.dial;

import org.jspecify.annotations.NullMarked;

/** Decides what a caller does that needs a connection to a node which has refused one. Pure. */
@NullMarked
final class DialRule {
  /** The shortest time between two connection attempts. */
  static final long INTERVAL_NANOS = 10_000_000;

  /** An older refusal fails no caller, because the node may have returned since. */
  private static final long FRESH_NANOS = 20_000_000;

  private static final long PATIENCE_NANOS = 50_000_000;
  private static final long LONGEST_ROUND_TRIP_NANOS = 200_000_000;

  private DialRule() {}

  enum Action {
    /** The caller connects, and the others depend on its result. */
    DIAL,
    /** The caller fails with the last refusal. */
    SHARE_REFUSAL,
    /** The caller waits for the result of the attempt in flight. */
    AWAIT_RESULT,
    /** The node seems to drop packets now, so the caller connects with its own timeout. */
    DIAL_ALONE
  }

  /**
   * Decides from the latest attempt and the latest refusal.
   *
   * @param inFlight whether the latest attempt has no result yet
   * @param sinceDial the nanoseconds since it began
   * @param sinceRefusal the nanoseconds since the refusal arrived
   * @param roundTrip how long that refusal took
   */
  static Action decide(boolean inFlight, long sinceDial, long sinceRefusal, long roundTrip) {
    if (!inFlight) {
      return sinceDial >= INTERVAL_NANOS ? Action.DIAL : Action.SHARE_REFUSAL;
    }
    if (sinceRefusal < FRESH_NANOS) {
      return Action.SHARE_REFUSAL;
    }
    return sinceDial < patienceNanos(roundTrip) ? Action.AWAIT_RESULT : Action.DIAL_ALONE;
  }

  /** Returns how long an attempt may take before other callers stop depending on it. */
  static long patienceNanos(long roundTrip) {
    return PATIENCE_NANOS + Math.min(roundTrip, LONGEST_ROUND_TRIP_NANOS);
  }
}
