package io.github.jedisfailover.internal.monitor.election.follower;

import io.github.jedisfailover.internal.base.text.ReadinessFields;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.election.context.AbsenceCause;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.context.FoundingRule;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.monitor.election.register.Registers;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a participant concludes from a survey, or from an election that it has lost.
 *
 * @param problem a remark as in {@link Readiness}; empty if there is nothing to report
 * @param awaitsNodes whether the return of a node calls for another survey at once
 * @param subject the problem's kind and nodes, without the error texts, which vary between attempts
 */
@NullMarked
public record SurveyVerdict(Kind kind, String problem, boolean awaitsNodes, String subject) {
  public static final SurveyVerdict FOLLOW = new SurveyVerdict(Kind.FOLLOW, "", false);
  private static final int FEWEST_NODES = 3;
  private static final String NO_LEADER =
      "No failover is possible, because no client leads node election and 'mayLead' is false. Start an application that may lead, or jedis-failover monitor";

  public enum Kind {
    STAND,
    WAIT,
    FOLLOW,
    MANAGED,
    NO_MAJORITY,
    REFUSED
  }

  private SurveyVerdict(Kind kind, String problem, boolean awaitsNodes) {
    this(kind, problem, awaitsNodes, problem);
  }

  /**
   * @param managed whether Sentinels or voters are present
   * @param yields whether the participant leaves a vacancy to the others
   * @param lasting whether nodes have been missing for longer than a pause or a slow start explains
   */
  public static SurveyVerdict of(
      Survey survey,
      Context context,
      FoundingRule founding,
      @Nullable Order order,
      boolean managed,
      boolean yields,
      boolean lasting) {
    String refusal = refusal(survey, context.seeds());
    Optional<SurveyVerdict> shortage = shortage(survey, context, lasting);
    if (!refusal.isEmpty()) {
      return new SurveyVerdict(Kind.REFUSED, refusal, !managed && shortage.isPresent());
    } else if (managed || order instanceof Order.Settle) {
      return new SurveyVerdict(managed ? Kind.MANAGED : Kind.STAND, "", false);
    } else if (shortage.isPresent()) {
      return shortage.get();
    }
    String delay = founding.delay(survey.registers(), survey.startedAt(), context.now());
    if (!delay.isEmpty()) {
      return new SurveyVerdict(Kind.WAIT, delay, true);
    }
    boolean interferes =
        order instanceof Order.Switchover
            && survey.registers().proven().filter(ElectionRecord::suspect).isPresent();
    boolean stands = order == null ? survey.isVacant() && !yields : !interferes;
    return stands ? new SurveyVerdict(Kind.STAND, "", false) : FOLLOW;
  }

  /**
   * The verdict of a client with {@code mayLead: false}, which is never to stand.
   *
   * @param otherName the master name that the nodes' leader uses, if it is not the configured one
   * @param leaderless whether heartbeats are overdue
   */
  public static SurveyVerdict ofNeverLeading(
      Survey survey, List<NodeAddress> seeds, String otherName, boolean leaderless) {
    Map<NodeAddress, String> problems = new TreeMap<>(survey.problems);
    problems.keySet().retainAll(seeds);
    if (!otherName.isEmpty()) {
      String text = "The nodes belong to the master name '%s'. Correct 'masterName' or 'nodes'";
      return new SurveyVerdict(Kind.REFUSED, text.formatted(otherName), false);
    } else if (2 * problems.size() >= seeds.size()) {
      return new SurveyVerdict(Kind.REFUSED, describe(problems), false);
    } else if (leaderless && survey.reports.isEmpty()) {
      String text = "This client reaches no node (%s: %s). Check the nodes and the network";
      NodeAddress first = seeds.get(0);
      String failure = survey.failure(first);
      return new SurveyVerdict(
          Kind.FOLLOW,
          text.formatted(first, failure),
          true,
          text.formatted(seeds, AbsenceCause.of(failure)));
    }
    return leaderless ? new SurveyVerdict(Kind.FOLLOW, NO_LEADER, true) : FOLLOW;
  }

  /** Whether the only problem is that a client that never leads receives no heartbeats. */
  public boolean lacksLeader() {
    return NO_LEADER.equals(problem);
  }

  /** Two candidates often collide once, which is no reason for a report. */
  public static SurveyVerdict ofLost(String failure, String refusal, int attempts) {
    boolean persists = attempts >= 3;
    if (!refusal.isEmpty()) {
      return new SurveyVerdict(Kind.REFUSED, refusal, persists);
    }
    String text = "No failover is possible, because no leader was elected: " + failure;
    // The parentheses name whichever connection was lost last.
    String subject = failure.replaceFirst(" \\(.*", "") + AbsenceCause.of(failure);
    return persists ? new SurveyVerdict(Kind.NO_MAJORITY, text, true, subject) : FOLLOW;
  }

  /**
   * Why node election cannot work until an operator changes a setting; empty if it may. A group
   * that has run before tolerates a minority of such nodes, so that applications still start.
   */
  private static String refusal(Survey survey, List<NodeAddress> seeds) {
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
            "cannot be used, because %s. Correct 'masterName' or 'nodes'. If the node has left that group, remove the words that begin with jedis-failover from its setting '%s'"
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
  private static Optional<SurveyVerdict> shortage(Survey survey, Context context, boolean lasting) {
    Registers registers = survey.registers();
    if (registers.proven().isPresent() || context.savedMajority(registers).isPresent()) {
      return Optional.empty();
    }
    Map<NodeAddress, String> problems = problems(survey, registers);
    Map<NodeAddress, String> missing = new TreeMap<>();
    for (NodeAddress node : registers.required(context.nodes())) {
      if (problems.containsKey(node)) {
        missing.put(node, node + " " + ReadinessFields.parse(problems.get(node)).text());
      } else if (!survey.reports.containsKey(node)) {
        missing.put(node, node + ": " + survey.failure(node));
      }
    }
    String why =
        registers.newest().isEmpty()
            ? "the first election needs all nodes"
            : "fewer than a majority of the nodes answer and have kept their election state";
    List<AbsenceCause> causes = missing.values().stream().map(AbsenceCause::of).toList();
    boolean canSettle =
        lasting
            && !registers.own().isEmpty()
            && causes.stream().noneMatch(AbsenceCause::isAccessProblem);
    String text =
        "No failover is possible, because %s (%s). %s%s"
            .formatted(
                survey.reports.isEmpty() ? "this client reaches no node" : why,
                String.join(", ", missing.values()),
                AbsenceCause.remedies(missing.values(), context.login()),
                canSettle ? ". Only if they will not return, " + Readiness.SETTLE : "");
    String subject = List.of(why, missing.keySet(), causes, canSettle).toString();
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(new SurveyVerdict(Kind.NO_MAJORITY, text, true, subject));
  }
}
