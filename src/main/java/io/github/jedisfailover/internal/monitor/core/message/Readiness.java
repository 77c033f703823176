package io.github.jedisfailover.internal.monitor.core.message;

import io.github.jedisfailover.internal.base.text.Problem.Kind;
import io.github.jedisfailover.internal.base.text.SettleAdvice;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Whether a failover is possible, and what needs an operator. Each remark is two sentences without
 * the last full stop and without a semicolon: the problem, and the fix.
 *
 * @param obstacles why no failover is possible, or why clients wait; empty if one is possible
 * @param limits problems that do not prevent a failover, such as a node that is left out
 * @param besides rejected commands that the monitors need for other purposes
 */
@NullMarked
public record Readiness(List<String> obstacles, List<String> limits, List<String> besides) {
  public static final Readiness FULL = new Readiness(List.of(), List.of(), List.of());

  /** Begins each obstacle that blocks the clients. */
  public static final String CLIENTS_WAIT = Kind.CLIENTS_WAIT.phrase;

  public static final String SETTLE = "choose the master with " + SettleAdvice.COMMAND;

  /** The command line of every release compares a leader's obstacles with this text. */
  public static final String PAUSED =
      "An operator has paused failovers. After the maintenance, run jedis-failover resume";

  /** Follows the address of a master whose record no leader has confirmed. */
  public static final String UNCONFIRMED = "has not been confirmed as the master by a leader yet";

  public Readiness {
    obstacles = List.copyOf(obstacles);
    limits = List.copyOf(limits);
    besides = List.copyOf(besides);
  }

  /**
   * Applies a later report. Only a conclusive one can end the obstacles or the limits.
   *
   * @param conclusive whether a leader has examined the nodes and committed the result
   */
  public Readiness after(Readiness report, boolean conclusive) {
    return new Readiness(
        conclusive || !report.obstacles.isEmpty() ? report.obstacles : obstacles,
        conclusive || !report.limits.isEmpty() ? report.limits : limits,
        report.besides);
  }
}
