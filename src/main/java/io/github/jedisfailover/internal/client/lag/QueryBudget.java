package io.github.jedisfailover.internal.client.lag;

import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a read at the master also queries the master's offset, so that later reads can
 * use a replica. Immutable.
 *
 * <p>Each query adds to a debt, and so does each attempt at a replica that turns out to be behind.
 * Time repays the debt, and so do the reads that replicas serve. Queries are frequent while the
 * debt is below its limit. A load whose reads always need newer writes than the last query covers
 * reaches that limit, and then causes about 25 queries a second.
 *
 * <p>The limit allows a burst of 128 queries, and two reads that replicas serve repay one query.
 *
 * @param askedNanos when the last query was made
 * @param repaidNanos when time alone will have repaid the debt
 */
@NullMarked
public record QueryBudget(long askedNanos, long repaidNanos) {
  private static final long SHORTEST_INTERVAL_NANOS = 250_000;

  /** The cost of a query, and therefore the longest interval between two. */
  private static final long QUERY_NANOS = 40_000_000;

  /** A query travels with a read, and costs the master less than two reads of their own. */
  private static final long MOVED_READ_NANOS = QUERY_NANOS / 2;

  /** An attempt at a replica that is behind costs its caller a whole round trip. */
  private static final long WASTED_ATTEMPT_NANOS = 8 * MOVED_READ_NANOS;

  /** A burst of writes does not slow down the queries. */
  private static final long DEBT_LIMIT_NANOS = 128 * QUERY_NANOS;

  /** The debt stays close to its limit, so that 64 moved reads end any backoff. */
  private static final long MOST_DEBT_NANOS = DEBT_LIMIT_NANOS + 64 * MOVED_READ_NANOS;

  /** Returns a budget without debt, whose first query is due. */
  public static QueryBudget unused(long now) {
    return new QueryBudget(now - QUERY_NANOS, now);
  }

  /**
   * Returns the budget after a query, or this instance if no query is due.
   *
   * @param required whether the query serves a guarantee, so that the debt does not apply to it
   */
  public QueryBudget afterQuery(long now, boolean required) {
    boolean frequent = required || repaidNanos - now <= DEBT_LIMIT_NANOS;
    if (now - askedNanos < (frequent ? SHORTEST_INTERVAL_NANOS : QUERY_NANOS)) {
      return this;
    }
    return new QueryBudget(now, required ? repaidNanos : charged(now, QUERY_NANOS));
  }

  /** Returns the budget after a replica has served a read that needed the master's offset. */
  public QueryBudget afterMovedRead(long now) {
    return repaidNanos - now <= 0
        ? this
        : new QueryBudget(askedNanos, repaidNanos - MOVED_READ_NANOS);
  }

  /** Returns the budget after a read has tried a replica that was behind. */
  public QueryBudget afterWastedAttempt(long now) {
    return new QueryBudget(askedNanos, charged(now, WASTED_ATTEMPT_NANOS));
  }

  private long charged(long now, long cost) {
    return now + Math.min(Math.max(0, repaidNanos - now) + cost, MOST_DEBT_NANOS);
  }
}
