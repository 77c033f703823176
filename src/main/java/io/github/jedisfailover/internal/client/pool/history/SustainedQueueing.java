package io.github.jedisfailover.internal.client.pool.history;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether the size of one node's pool has limited its calls for about ten seconds. It
 * counts only calls that succeeded while others were queued, so an outage never counts. Not
 * thread-safe.
 */
@NullMarked
public final class SustainedQueueing {
  private static final long INTERVAL_NANOS = 100_000_000;
  private static final int INTERVALS = 100;

  /** An interval without a queue cancels this many others, so that bursts do not add up. */
  private static final int CALM_WEIGHT = 2;

  private final Set<Integer> connections = new HashSet<>();
  private long interval = Long.MIN_VALUE / INTERVAL_NANOS;
  private boolean counted;
  private long score;

  /**
   * Records a call on a pooled connection. The interval counts once most connections have served
   * one. Otherwise blocking commands, subscriptions or the application hold them, and load is not
   * the cause of the queue.
   */
  public void servedByPool(int connectionId, int poolSize, long now) {
    advance(now);
    counted = counted || connections.add(connectionId) && connections.size() > poolSize / 2;
  }

  /** Records a write that reached the limit of a shared connection. */
  public void servedAtWriteLimit(long now) {
    advance(now);
    counted = true;
  }

  public boolean isSustained() {
    return score >= INTERVALS;
  }

  private void advance(long now) {
    long passed = Math.floorDiv(now, INTERVAL_NANOS) - interval;
    if (passed > 0) {
      int queued = counted ? 1 : 0;
      score = Math.max(0, score + queued - CALM_WEIGHT * (passed - queued));
      interval += passed;
      counted = false;
      connections.clear();
    }
  }
}
