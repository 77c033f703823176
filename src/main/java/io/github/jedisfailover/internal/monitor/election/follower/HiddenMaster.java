package io.github.jedisfailover.internal.monitor.election.follower;

import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a new participant postpones its first term. A stall or a script hides which node
 * a forwarded port leads to. A leader would try the master's recorded address instead, and replace
 * that master as unreachable. The participant therefore gives such a node {@code downAfter} to
 * answer, and meanwhile kills a script as {@link LeaderlessKills} describes.
 */
@NullMarked
public final class HiddenMaster {
  private HiddenMaster() {}

  /**
   * @param firstSurveyAt when this participant first surveyed the nodes
   */
  public static boolean isAwaited(Context context, Survey survey, long firstSurveyAt) {
    ElectionRecord record = survey.registers().newest().orElse(null);
    if (record == null
        || context.now() - firstSurveyAt >= context.settings().downAfterMillis()
        || survey.reports.containsKey(record.master())
        || context.configured(record).contains(record.master())
        || context.seedRoutes().contains(context.dialAddress(record.master()))) {
      return false;
    }
    List<NodeAddress> known = record.nodes().stream().map(context::dialAddress).toList();
    // For other clients, such a route is only a former address, or a node's next one.
    boolean hasOwnRoutes = !context.routes().map().routes().isEmpty();
    return context.seedRoutes().stream()
        .filter(route -> hasOwnRoutes || context.routes().lookup().isLoopback(route))
        .anyMatch(route -> !known.contains(route) && survey.mayBeBlockedAt(route));
  }
}
