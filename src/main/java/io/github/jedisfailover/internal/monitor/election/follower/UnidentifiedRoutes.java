package io.github.jedisfailover.internal.monitor.election.follower;

import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.topology.NodeAddress;
import org.jspecify.annotations.NullMarked;

/**
 * The rules for configured routes, such as forwarded ports, that lead to no known node yet. A
 * script hides which node is behind such a route, so the core cannot watch that node.
 */
@NullMarked
public final class UnidentifiedRoutes {
  private UnidentifiedRoutes() {}

  public static boolean contain(Context context, ElectionRecord record, NodeAddress route) {
    return context.seedRoutes().contains(route)
        && record.nodes().stream().noneMatch(node -> context.dialAddress(node).equals(route));
  }

  /**
   * Whether the master may be running a script that is not yet due to be killed. The participant
   * must not lead then, because it would replace that master as unreachable.
   */
  static boolean mayHideMaster(Context context, Survey survey) {
    ElectionRecord record = survey.registers().newest().orElse(null);
    long downAfter = context.settings().downAfterMillis();
    return record != null
        && !survey.reports.containsKey(record.master())
        && context.seedRoutes().stream()
            .filter(route -> !survey.hasAnswered(route) && contain(context, record, route))
            .anyMatch(
                route ->
                    survey.mayBeBusyAt(route)
                        || context.scripts().isBlockedForLessThan(route, downAfter));
  }
}
