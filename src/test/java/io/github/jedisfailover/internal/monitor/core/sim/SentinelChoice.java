package io.github.jedisfailover.internal.monitor.core.sim;

import java.util.Comparator;
import java.util.Optional;

/**
 * The replica that {@code sentinelSelectSlave} would promote, computed from the true state of the
 * servers. It shares no code with the monitors.
 */
final class SentinelChoice {
  private SentinelChoice() {}

  /**
   * @param by the monitor whose view of the network counts
   * @param downMillis how long the master has been unavailable
   * @param heard a node that has certainly answered that monitor; {@code null} if there is none
   */
  static Optional<SimRedis> among(
      SimWorld w, SimRedis master, SimMonitor by, long downMillis, SimRedis heard) {
    long downAfter = w.settings.downAfterMillis();
    long limit = Math.max(0, downMillis - downAfter) + 10 * downAfter;
    return w.nodeOrder.stream()
        .map(w.nodes::get)
        .filter(n -> !n.address.equals(master.address))
        .filter(n -> n == heard || isHeard(w, n, by))
        .filter(n -> n.reportedPriority() != 0)
        .filter(n -> n.master() || n.copying.downSeconds(w.now) * 1_000 <= limit)
        .min(
            Comparator.comparingInt(SimRedis::reportedPriority)
                .thenComparingLong(n -> n.master() ? 0 : -n.reportedOffset())
                .thenComparing(n -> n.runId));
  }

  private static boolean isHeard(SimWorld w, SimRedis node, SimMonitor by) {
    long since = w.now - w.decisionMillis();
    return node.answersSince(since) && w.connectedSince(by.address, node.address, since);
  }
}
