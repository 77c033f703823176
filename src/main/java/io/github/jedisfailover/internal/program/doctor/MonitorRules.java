package io.github.jedisfailover.internal.program.doctor;

import io.github.jedisfailover.internal.base.text.CertificateHint;
import io.github.jedisfailover.internal.base.text.Problem;
import io.github.jedisfailover.internal.base.text.Problem.Kind;
import io.github.jedisfailover.internal.base.text.ReadinessFields;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the monitors think. */
final class MonitorRules {
  private static final long SHORTEST_DOWN_AFTER = 500;

  private MonitorRules() {}

  static Stream<Finding> of(Facts facts) {
    return Stream.of(
            silent(facts),
            disagreement(facts),
            opinions(facts),
            differences(facts),
            remarks(facts, ReadinessFields.OBSTACLES),
            remarks(facts, ReadinessFields.LIMITS),
            remarks(facts, ReadinessFields.BESIDES))
        .flatMap(s -> s);
  }

  private static Stream<Finding> silent(Facts facts) {
    return facts.monitors().stream()
        .flatMap(
            m -> {
              if (!m.answered()) {
                return m.refuses() ? Stream.empty() : Stream.of(silent(facts, m));
              }
              return m.knowsGroup()
                  ? Stream.empty()
                  : Stream.of(
                      Finding.at(
                          Rule.GROUP_UNKNOWN,
                          List.of(m.address()),
                          "The monitor does not watch a group named '"
                              + facts.group()
                              + "'."
                              + others(m),
                          "Choose the group with --master-name, or add it with SENTINEL MONITOR "
                              + facts.group()
                              + " <host> <port> <quorum>"));
            });
  }

  private static String others(MonitorFacts monitor) {
    return monitor.groups().isEmpty()
        ? ""
        : " It watches " + String.join(", ", monitor.groups()) + ".";
  }

  private static Finding silent(Facts facts, MonitorFacts monitor) {
    boolean alive =
        facts.watching().stream()
            .flatMap(m -> m.peers().stream())
            .filter(p -> MonitorFacts.address(p).equals(Optional.of(monitor.address())))
            .anyMatch(MonitorFacts::up);
    return alive
        ? Finding.at(
            Rule.ADDRESS_UNREACHABLE,
            List.of(monitor.address()),
            "The monitor is unreachable from this host ("
                + monitor.problem()
                + "), although other monitors reach it.",
            "Set sentinel announce-ip and announce-port to an address that all hosts"
                + " can reach, or give clients an addressMap. If the monitor has just failed,"
                + " check again in a moment.")
        : Finding.at(
            Rule.MONITOR_SILENT,
            List.of(monitor.address()),
            "The monitor is unreachable ("
                + monitor.problem()
                + ")."
                + (facts.watching().isEmpty() || facts.lacksVotes()
                    ? ""
                    : " Enough other monitors can vote for a failover."),
            CertificateHint.optionOr(
                monitor.problem(),
                "Start the application that hosts it. If its host is permanently lost,"
                    + " replace the monitor (see runbook.md#too-few-monitors-are-left in the"
                    + " manual)."
                    + facts.forgettingSentinels()));
  }

  /** What they found out ahead of the next failover. */
  private static Stream<Finding> remarks(Facts facts, String field) {
    Map<String, List<MonitorFacts>> tellers = new TreeMap<>();
    for (MonitorFacts monitor : facts.watching()) {
      ReadinessFields.split(monitor.field(field)).stream()
          .filter(r -> !hasOwnFinding(facts, monitor, ReadinessFields.parse(r)))
          .forEach(r -> tellers.computeIfAbsent(r, any -> new ArrayList<>()).add(monitor));
    }
    return tellers.entrySet().stream()
        .map(
            r ->
                finding(
                    field,
                    ReadinessFields.parse(r.getKey()),
                    r.getValue().stream().map(MonitorFacts::address).toList()));
  }

  /** Whether another finding reports the same problem. */
  private static boolean hasOwnFinding(Facts facts, MonitorFacts monitor, Problem problem) {
    if (problem.kind() == Kind.TOO_FEW_VOTERS) {
      return ServerError.of(monitor.quorumCheck()) == ServerError.NOQUORUM;
    }
    return hasTopologyFinding(facts, problem);
  }

  static boolean hasTopologyFinding(Facts facts, Problem problem) {
    return problem.kind() == Kind.STREAM_READER
        || problem.kind() == Kind.SECOND_MASTER
            && facts.masters().size() > 1
            && facts.masters().stream()
                .anyMatch(m -> m.address().toString().equals(problem.node()));
  }

  static Finding finding(String field, Problem problem, List<?> where) {
    boolean leftOut = problem.kind() == Kind.LEFT_OUT || problem.kind() == Kind.SECOND_MASTER;
    Rule limit = leftOut ? Rule.NODE_LEFT_OUT : Rule.FAILOVER_LIMITED;
    Rule rule = field.equals(ReadinessFields.OBSTACLES) ? Rule.FAILOVER_PREVENTED : limit;
    return Finding.at(rule, where, problem.text() + ".", problem.remedy());
  }

  private static Stream<Finding> disagreement(Facts facts) {
    Map<String, List<MonitorFacts>> views =
        facts.watching().stream()
            .collect(
                Collectors.groupingBy(
                    m ->
                        m.masterAddress().map(NodeAddress::toString).orElse("no master")
                            + " in epoch "
                            + m.field("config-epoch"),
                    TreeMap::new,
                    Collectors.toList()));
    return views.size() < 2
        ? Stream.empty()
        : Stream.of(
            Finding.at(
                Rule.MONITORS_DISAGREE,
                facts.watching().stream().map(MonitorFacts::address).toList(),
                "The monitors report different masters or epochs: "
                    + views.entrySet().stream()
                        .map(v -> v.getKey() + " according to " + names(v.getValue()))
                        .collect(Collectors.joining("; "))
                    + ". Clients may be sent to different nodes.",
                "If a failover is in progress, wait. Otherwise check that all monitors"
                    + " reach each other and the nodes, and that none was started with an old"
                    + " configuration file."));
  }

  private static String names(List<MonitorFacts> monitors) {
    return monitors.stream().map(m -> m.address().toString()).collect(Collectors.joining(", "));
  }

  private static Stream<Finding> opinions(Facts facts) {
    Stream<Finding> down =
        facts.watching().stream()
            .filter(m -> !m.opinion().equals("up"))
            .map(
                m ->
                    Finding.at(
                        Rule.MASTER_SEEN_DOWN,
                        List.of(m.address()),
                        "The monitor has marked master "
                            + m.masterAddress().map(NodeAddress::toString).orElse("?")
                            + " as down ("
                            + m.opinion()
                            + ").",
                        "If the master is running, check the network and the monitor's credentials."));
    Stream<Finding> tilt =
        facts.watching().stream()
            .filter(MonitorFacts::tilt)
            .map(
                m ->
                    Finding.at(
                        Rule.TILT,
                        List.of(m.address()),
                        "The monitor is in TILT mode, because its process was paused or its clock"
                            + " jumped. It detects no failures for up to 30 s.",
                        "Check the process for CPU starvation and for pauses longer than 2 s."));
    return Stream.concat(down, tilt);
  }

  private static Stream<Finding> differences(Facts facts) {
    List<MonitorFacts> watching = facts.watching();
    List<String> differing =
        Stream.of("quorum", "down-after-milliseconds", "failover-timeout", "parallel-syncs")
            .filter(s -> watching.stream().map(m -> m.field(s)).distinct().count() > 1)
            .map(
                s ->
                    s
                        + " "
                        + watching.stream()
                            .map(m -> m.field(s) + " at " + m.address())
                            .collect(Collectors.joining(", ")))
            .toList();
    return Stream.concat(
        differing.isEmpty()
            ? Stream.empty()
            : Stream.of(
                Finding.at(
                    Rule.MONITORS_DIFFER,
                    facts.monitors(m -> true),
                    "The monitors' settings differ: "
                        + String.join("; ", differing)
                        + ". A failover uses the settings of the monitor that leads it.",
                    "Run SENTINEL SET " + facts.group() + " <option> <value> on each monitor.")),
        Finding.ifAny(
            facts.monitors(m -> m.number("down-after-milliseconds") < SHORTEST_DOWN_AFTER),
            Rule.DOWN_AFTER_SHORT,
            "down-after-milliseconds is below 500. A slow command or a short pause of"
                + " the master can start a failover.",
            "Run SENTINEL SET "
                + facts.group()
                + " down-after-milliseconds 2000 on each monitor."));
  }
}
