package io.github.jedisfailover.internal.program.doctor;

import io.github.jedisfailover.internal.base.text.CommandAdvice;
import io.github.jedisfailover.internal.base.text.ReadinessFields;
import io.github.jedisfailover.internal.program.doctor.ElectionFacts.NodeRegister;
import io.github.jedisfailover.internal.program.doctor.ElectionFacts.State;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Checks whether node election can replace a failed master. */
@NullMarked
final class ElectionRules {
  private static final int FEWEST_MEMBERS = 3;

  private final Facts facts;
  private final ElectionFacts election;
  private final List<NodeAddress> nodes;

  private ElectionRules(Facts facts, ElectionFacts election) {
    this.facts = facts;
    this.election = election;
    nodes =
        election.members().isEmpty()
            ? facts.nodes().stream().map(NodeFacts::address).toList()
            : election.members();
  }

  static Stream<Finding> of(Facts facts) {
    return facts.election().stream().flatMap(e -> new ElectionRules(facts, e).findings());
  }

  private Stream<Finding> findings() {
    if (election.suspended()) {
      return Stream.of(
          Finding.at(
              Rule.ELECTION_SUSPENDED,
              nodes,
              "Clients use node election, but Sentinels or voting monitors manage the group. No client leads while any of them runs.",
              "To finish a migration to node election, stop them and delete their state. Otherwise configure the clients with sentinels or monitors."));
    }
    return Stream.of(
            leader(),
            shortage(),
            members(),
            registers(),
            remarks(ReadinessFields.OBSTACLES, election.obstacles()),
            remarks(ReadinessFields.LIMITS, election.leader().limits()),
            unseen())
        .flatMap(s -> s);
  }

  private Stream<Finding> leader() {
    boolean explained = election.hasClients() && !election.missing().isEmpty();
    if (election.leader().active().orElse(true) || explained) {
      return Stream.empty();
    }
    return Stream.of(
        election.hasClients()
            ? Finding.at(
                Rule.NO_LEADER,
                nodes,
                "Clients are running, but none of them leads, so no failover is possible.",
                "Check again in a few seconds. If there is still no leader, the clients' log and health() give the reason.")
            : Finding.at(
                Rule.NO_LEADER,
                nodes,
                "No client leads node election, so no failover is possible.",
                "Start an application that uses this group."));
  }

  private Stream<Finding> shortage() {
    return Finding.ifAny(
        election.missing(),
        Rule.TOO_FEW_REGISTERS,
        "No leader can be elected without these nodes, because fewer than a majority of the members answer and have a valid register. No failover is possible.",
        facts.answering().isEmpty() || facts.nodes().stream().anyMatch(NodeFacts::refuses)
            ? "Check that these nodes are running and accept this program's credentials."
            : "Start or repair these nodes. If they will not return, choose the master with jedis-failover settle.");
  }

  private Stream<Finding> members() {
    List<NodeAddress> members = election.members();
    if (members.size() < FEWEST_MEMBERS) {
      return Finding.ifAny(
          members,
          Rule.TOO_FEW_MEMBERS,
          "Node election has fewer than three members. If the master fails, no majority is left and no failover is possible.",
          "Start the missing nodes, or add a replica. The leader makes them members.");
    }
    Map<String, List<NodeAddress>> hosts = new TreeMap<>();
    election.registers().stream()
        .filter(register -> members.contains(register.node()))
        .forEach(r -> hosts.computeIfAbsent(r.host(), any -> new ArrayList<>()).add(r.node()));
    return hosts.entrySet().stream()
        .filter(host -> 2 * host.getValue().size() >= members.size())
        .map(
            host ->
                Finding.at(
                    Rule.MEMBERS_ON_ONE_HOST,
                    host.getValue(),
                    "These nodes run on the same host (%s). If that host fails, no majority is left and no failover is possible."
                        .formatted(host.getKey()),
                    "Run each node on a separate host."));
  }

  private Stream<Finding> registers() {
    Map<String, List<NodeRegister>> reasons = new TreeMap<>();
    in(State.FOREIGN)
        .forEach(r -> reasons.computeIfAbsent(r.whyForeign(), any -> new ArrayList<>()).add(r));
    return Stream.concat(
        reasons.entrySet().stream()
            .map(
                reason ->
                    Finding.at(
                        Rule.REGISTER_FOREIGN,
                        reason.getValue().stream().map(NodeRegister::node).toList(),
                        "The node takes no part in node election, because " + reason.getKey() + ".",
                        adviceForForeign(reason.getValue().get(0).origin()))),
        Finding.ifAny(
            in(State.DAMAGED).map(NodeRegister::node).toList(),
            Rule.REGISTER_DAMAGED,
            "The election state in the setting ignore-warnings is damaged, and does not count towards a majority.",
            "The next leader overwrites it. Exclude the setting from configuration tools."));
  }

  private static String adviceForForeign(ElectionFacts.Origin origin) {
    return switch (origin) {
      case THIS_GROUP -> "Make each host name in the list of nodes resolve to its own server.";
      case OTHER_GROUP ->
          "Check the master name, the list of nodes and DNS. If the node has left the other group, remove the words that begin with jedis-failover:, jedis-failover-node= or jedis-failover-history= from its setting ignore-warnings. It can then be made a replica, which deletes its data.";
      case LATER_VERSION -> "Upgrade the applications and this command to that version.";
      case NONE ->
          "Another server may have taken a former address of a node. Leave that server alone, and check that the list of nodes leads to the group's own servers. If the server does belong to the group, add it to nodes in the applications. It can then be made a replica, which deletes its data.";
    };
  }

  private Stream<NodeRegister> in(State state) {
    return election.registers().stream().filter(register -> register.state() == state);
  }

  private Stream<Finding> remarks(String field, List<String> remarks) {

    return remarks.stream()
        .map(ReadinessFields::parse)
        .filter(problem -> !MonitorRules.hasTopologyFinding(facts, problem))
        .map(problem -> MonitorRules.finding(field, problem, nodes));
  }

  private Stream<Finding> unseen() {
    return Finding.ifAny(
        election.rejected().isEmpty() ? List.of() : nodes,
        Rule.ELECTION_UNSEEN,
        "Node election was checked only in part (" + String.join("; ", election.rejected()) + ").",
        CommandAdvice.forError(
                election.rejected().toString(),
                "Grant +config|get +client|list +pubsub|numsub +subscribe to the user. Unless it has all channels (&*), add &__jedis_failover__:*")
            + ".");
  }
}
