package io.github.jedisfailover.internal.monitor.election.sim;

/**
 * Ends a run that has reached a documented limit, after which an operator must repair the group.
 */
final class LimitReached extends RuntimeException {
  private static final long serialVersionUID = 1;

  final Tally limit;

  LimitReached(Tally limit) {
    this.limit = limit;
  }
}
