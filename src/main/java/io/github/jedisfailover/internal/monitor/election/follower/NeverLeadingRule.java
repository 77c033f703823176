package io.github.jedisfailover.internal.monitor.election.follower;

import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.monitor.election.follower.SurveyVerdict.Kind;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * What a client with {@code mayLead: false} concludes from a survey. It reads only {@code INFO}, so
 * it learns the record from heartbeats, and has nothing but the nodes' roles without a leader.
 */
@NullMarked
public final class NeverLeadingRule {
  public static final String NO_ORDERS =
      "ERR this client cannot change the group, because 'mayLead' is false. Use jedis-failover switchover";

  static final String NO_LEASE =
      "The nodes deny CONFIG GET to this client's user (NOPERM), so it cannot rule out another master. Grant +config|get, or use durability 'async'";

  private static final String NO_LEADER =
      "No failover is possible, because no client leads node election and 'mayLead' is false. Start an application that may lead, or jedis-failover monitor";

  private NeverLeadingRule() {}

  /**
   * @param otherName the master name that the nodes' leader uses, if it is not the configured one
   * @param leaderless whether heartbeats are overdue
   */
  public static SurveyVerdict verdict(
      Survey survey, List<NodeAddress> seeds, String otherName, boolean leaderless) {
    Map<NodeAddress, String> problems = new TreeMap<>(survey.problems);
    problems.keySet().retainAll(seeds);
    if (!otherName.isEmpty()) {
      String text = "The nodes belong to the master name '%s'. Correct 'masterName' or 'nodes'";
      return new SurveyVerdict(Kind.REFUSED, text.formatted(otherName), false);
    } else if (2 * problems.size() >= seeds.size()) {
      return new SurveyVerdict(Kind.REFUSED, SurveyVerdict.describe(problems), false);
    } else if (leaderless && survey.reports.isEmpty()) {
      String text = "This client reaches no node (%s: %s). Check the nodes and the network";
      NodeAddress first = seeds.get(0);
      return new SurveyVerdict(Kind.FOLLOW, text.formatted(first, survey.failure(first)), true);
    }
    return leaderless ? new SurveyVerdict(Kind.FOLLOW, NO_LEADER, true) : SurveyVerdict.FOLLOW;
  }

  /** Describes an error that rules the node out, and the fix; empty for any other reply. */
  static String problem(String command, String error) {
    if (ServerError.of(error) != ServerError.NOPERM) {
      return PermissionCheck.problem(command, error);
    }
    return "denies %s to this client's user (%s). Run ACL SETUSER <user> +info \"%s\" on every node. On Redis 6.2, grant +info +psubscribe &%s"
        .formatted(command, error, ElectionChannels.ACL_SELECTOR, ElectionChannels.HEARTBEAT);
  }

  /**
   * The master that forms a majority with its linked replicas. At most one can, and a master that
   * was replaced or has restarted alone cannot.
   *
   * @param known the number of nodes that the group is known to have
   */
  static Optional<NodeReport> masterWithMajority(
      List<NodeReport> reports, List<NodeAddress> seeds, int known) {
    long nodes = Math.max(known, reports.stream().map(NodeReport::runId).distinct().count());
    return reports.stream()
        .filter(node -> node.info().master() && 2 * (1 + linkedTo(node, reports)) > nodes)
        .min(Comparator.comparing(node -> !seeds.contains(node.address())));
  }

  private static long linkedTo(NodeReport master, List<NodeReport> reports) {
    return reports.stream()
        .filter(node -> !node.info().master() && node.info().linkUp())
        .filter(node -> node.info().data().sameHistory(master.info().data()))
        .map(NodeReport::runId)
        .distinct()
        .count();
  }
}
