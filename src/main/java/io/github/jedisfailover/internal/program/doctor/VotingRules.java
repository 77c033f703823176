package io.github.jedisfailover.internal.program.doctor;

import io.github.jedisfailover.internal.base.text.ServerError;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Whether the monitors can carry out a failover, and still can after one failure. */
final class VotingRules {
  private static final int ENOUGH = 3;

  private VotingRules() {}

  static Stream<Finding> of(Facts facts) {
    if (facts.watching().isEmpty()) {
      return Stream.empty();
    }
    return Stream.of(
            number(facts), quorum(facts), withheld(facts), stateMissing(facts), hosts(facts))
        .flatMap(s -> s);
  }

  private static Stream<Finding> number(Facts facts) {
    int voters = facts.voters();
    if (voters < ENOUGH) {
      return Stream.of(
          Finding.at(
              Rule.TOO_FEW_MONITORS,
              facts.monitors(m -> true),
              voters == 1
                  ? "The group has only one monitor. If it fails, no failover is possible."
                  : "The group has only two monitors. If one fails, no failover is possible.",
              "Run three monitors on three hosts."));
    }
    return Finding.ifAny(
        facts.monitors(m -> m.monitors() < voters),
        Rule.MONITOR_UNKNOWN_TO_OTHERS,
        "Fewer monitors are known here than the "
            + voters
            + " that others know, so the monitors calculate different majorities.",
        "Configure the same list of monitors everywhere. Check that Redis Sentinels"
            + " reach the master, through which they discover each other.");
  }

  private static Stream<Finding> quorum(Facts facts) {
    int voters = facts.voters();
    int majority = voters / 2 + 1;
    List<MonitorFacts> failing =
        facts.watching().stream()
            .filter(
                m ->
                    ServerError.of(m.quorumCheck()) == ServerError.NOQUORUM
                        || m.number("quorum") > voters)
            .toList();
    if (!failing.isEmpty()) {
      MonitorFacts first = failing.get(0);
      return Stream.of(
          Finding.at(
              Rule.QUORUM_UNREACHABLE,
              failing.stream().map(MonitorFacts::address).toList(),
              "No failover is possible with a quorum of "
                  + first.field("quorum")
                  + " and "
                  + voters
                  + " known monitors"
                  + (ServerError.of(first.quorumCheck()) == ServerError.NOQUORUM
                      ? " (" + first.quorumCheck() + ")."
                      : "."),
              first.number("quorum") > voters
                  ? set(facts, majority)
                  : "Start the missing monitors and check that all monitors reach each other."
                      + " If the master fails before that, choose a new one with jedis-failover"
                      + " settle."));
    }
    return Stream.concat(
        Finding.ifAny(
            facts.monitors(m -> voters >= ENOUGH && m.number("quorum") == voters),
            Rule.QUORUM_NEEDS_ALL,
            "The quorum requires all "
                + voters
                + " monitors. If one fails, for example with the master's host, no failover"
                + " is possible.",
            set(facts, majority)),
        Finding.ifAny(
            facts.monitors(m -> m.number("quorum") >= 0 && m.number("quorum") < majority),
            Rule.QUORUM_BELOW_MAJORITY,
            "The quorum is below the majority of "
                + majority
                + ". A minority of monitors with network problems can start a failover of a"
                + " healthy master.",
            set(facts, majority)));
  }

  private static Stream<Finding> withheld(Facts facts) {
    List<MonitorFacts> silent =
        facts.watching().stream().filter(m -> !m.votesWithheld().isEmpty()).toList();
    if (silent.isEmpty()) {
      return Stream.empty();
    }
    return Stream.of(
        Finding.at(
            Rule.VOTES_WITHHELD,
            silent.stream().map(MonitorFacts::address).toList(),
            "A monitor that cannot store its state does not vote ("
                + silent.get(0).votesWithheld()
                + ")."
                + consequence(facts),
            "Free disk space and make the state directory writable. The monitor then"
                + " votes again within 10 s."));
  }

  private static Stream<Finding> stateMissing(Facts facts) {
    boolean copies = facts.watching().stream().anyMatch(m -> m.copies() > 0);
    return Finding.ifAny(
        facts.monitors(MonitorFacts::stateMissing),
        Rule.VOTES_WITHHELD,
        "A monitor without saved state (first start, or no stateDirectory) cannot"
            + " vote until it has heard from the other monitors."
            + consequence(facts),
        "Start the missing monitors"
            + (copies
                ? ". With copies, all of them must respond once."
                : ", or wait about 20 s after a majority of the monitors has started."));
  }

  private static String consequence(Facts facts) {
    return facts.lacksVotes() ? " No failover is possible." : "";
  }

  private static String set(Facts facts, int quorum) {
    return "Run SENTINEL SET " + facts.group() + " quorum " + quorum + " on each monitor.";
  }

  private static Stream<Finding> hosts(Facts facts) {
    int voters = facts.voters();
    int majority = voters / 2 + 1;
    if (voters < ENOUGH) {
      return Stream.empty(); // said already, and no host can be spared
    }
    Map<String, List<MonitorFacts>> hosts =
        facts.monitors().stream()
            .collect(Collectors.groupingBy(MonitorFacts::host, TreeMap::new, Collectors.toList()));
    return hosts.entrySet().stream()
        .filter(h -> h.getValue().size() > 1)
        .map(h -> shared(h.getKey(), h.getValue(), voters - h.getValue().size() >= majority));
  }

  private static Finding shared(String host, List<MonitorFacts> monitors, boolean harmless) {
    return Finding.at(
        harmless ? Rule.MONITORS_SHARE_HOST : Rule.MONITORS_ON_ONE_HOST,
        monitors.stream().map(MonitorFacts::address).toList(),
        "These monitors run on the same host ("
            + host
            + ")"
            + (harmless
                ? " and fail together."
                : ". If that host fails, no majority is left and no failover is possible."),
        "Run each monitor on a separate host.");
  }
}
