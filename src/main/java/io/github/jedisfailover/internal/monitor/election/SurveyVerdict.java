package io.github.jedisfailover.internal.monitor.election;

import io.github.jedisfailover.internal.base.text.ReadinessFields;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.monitor.election.register.Registers;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Explains why a survey permits no election. Each text is a remark as in {@link Readiness}. */
@NullMarked
final class SurveyVerdict {
  private static final int FEWEST_NODES = 3;

  private SurveyVerdict() {}

  /**
   * Why node election cannot work until an operator changes a setting; empty if it may. A group
   * that has run before tolerates a minority of such nodes, so that applications still start.
   */
  static String refusal(Survey survey, List<NodeAddress> seeds) {
    Registers registers = survey.registers();
    Map<NodeAddress, String> problems = problems(survey, registers);
    problems.keySet().retainAll(seeds);
    boolean isNew = registers.newest().isEmpty();
    if (!problems.isEmpty() && (isNew || 2 * problems.size() >= seeds.size())) {
      return describe(problems);
    }
    long servers = survey.reports.values().stream().map(NodeReport::runId).distinct().count();
    return isNew && survey.reports.keySet().containsAll(seeds) && servers < FEWEST_NODES
        ? "Node election needs at least three servers, but %s lead to only %d. Add a replica, or use 'monitors' or 'sentinels'"
            .formatted(seeds, servers)
        : "";
  }

  private static Map<NodeAddress, String> problems(Survey survey, Registers registers) {
    Map<NodeAddress, String> problems = new TreeMap<>(survey.problems);
    for (NodeReport node : survey.reports.values()) {
      String foreign = registers.whyForeign(node);
      if (!foreign.isEmpty()) {
        problems.put(
            node.address(),
            "cannot be used, because %s. Correct 'masterName' or 'nodes'. If the node has left that group, remove the word that begins with jedis-failover from its setting '%s'"
                .formatted(foreign, Register.SETTING));
      }
    }
    return problems;
  }

  private static String describe(Map<NodeAddress, String> problems) {
    Map.Entry<NodeAddress, String> first = problems.entrySet().iterator().next();
    return "Node " + first.getKey() + " " + first.getValue();
  }

  /** Why too few nodes can take part in an election; empty if enough can. */
  static String shortage(Survey survey, CoreInput.Seeds seeds) {
    Registers registers = survey.registers();
    if (registers.proven().isPresent()) {
      return "";
    }
    Map<NodeAddress, String> problems = problems(survey, registers);
    List<String> missing = new ArrayList<>();
    for (NodeAddress node : registers.required(seeds)) {
      if (problems.containsKey(node)) {
        missing.add(node + " " + ReadinessFields.parse(problems.get(node)).text());
      } else if (!survey.reports.containsKey(node)) {
        missing.add(node + ": " + survey.failure(node));
      }
    }
    String why =
        registers.newest().isEmpty() && !survey.reports.isEmpty()
            ? "the first election needs all nodes"
            : "fewer than a majority of the nodes answer and have kept their election state";
    return missing.isEmpty()
        ? ""
        : "No failover is possible, because %s (%s). Start the missing nodes, or %s"
            .formatted(why, String.join(", ", missing), Readiness.SETTLE);
  }
}
