package io.github.jedisfailover.internal.client.lag;

/**
 * What a replica must have before it may serve a read. All of it must hold.
 *
 * @param maxLagNanos it contains all that the master had so long ago; negative: no bound
 * @param maxLagBytes it was at most so many bytes behind when last measured; negative: no bound
 * @param since whether {@code sinceNanos} counts
 * @param sinceNanos it contains all that the master had at this moment
 * @param position if not {@code null}: this instead of {@code sinceNanos} will do
 */
public record Need(
    long maxLagNanos, long maxLagBytes, boolean since, long sinceNanos, Position position) {

  /** Bounds on the lag alone. */
  public static Need within(long maxLagNanos, long maxLagBytes) {
    return new Need(maxLagNanos, maxLagBytes, false, 0, null);
  }

  /** These bounds, and all that the master had at this moment. */
  public Need since(long nanos) {
    return new Need(maxLagNanos, maxLagBytes, true, nanos, null);
  }

  /** These bounds, and this position or all that the master had at this moment. */
  public Need sinceOr(long nanos, Position wanted) {
    return new Need(maxLagNanos, maxLagBytes, true, nanos, wanted);
  }

  /**
   * Returns how recently a node must have been the master to satisfy this without an offset check.
   * Half of a bound is left for the read itself.
   */
  public long masterSince(long now) {
    long age = since ? now - sinceNanos : Long.MAX_VALUE / 2;
    age = maxLagNanos < 0 ? age : Math.min(age, maxLagNanos / 2);
    return now - (maxLagBytes < 0 ? age : Math.min(age, Proofs.BYTES_VALID_NANOS / 2));
  }

  public boolean isNothing() {
    return maxLagNanos < 0 && maxLagBytes < 0 && !since;
  }
}
