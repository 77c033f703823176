package io.github.jedisfailover.internal.program.doctor;

import io.github.jedisfailover.internal.base.text.CertificateHint;
import io.github.jedisfailover.internal.base.text.ConfigAdvice;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Who is there, and as what. */
final class TopologyRules {
  private TopologyRules() {}

  static Stream<Finding> of(Facts facts) {
    return Stream.of(
            refused(facts),
            silent(facts),
            masters(facts),
            candidates(facts),
            watchers(facts),
            readers(facts))
        .flatMap(s -> s);
  }

  private static Stream<Finding> refused(Facts facts) {
    Map<String, List<NodeAddress>> reasons =
        Stream.concat(
                facts.nodes().stream()
                    .filter(NodeFacts::refuses)
                    .map(n -> Map.entry(n.problem(), n.address())),
                facts.monitors().stream()
                    .filter(MonitorFacts::refuses)
                    .map(m -> Map.entry(m.problem(), m.address())))
            .collect(
                Collectors.groupingBy(
                    Map.Entry::getKey,
                    TreeMap::new,
                    Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    return reasons.entrySet().stream().map(r -> refused(r.getValue(), r.getKey()));
  }

  private static Finding refused(List<NodeAddress> where, String problem) {
    boolean wrongPort =
        problem.equals(MonitorFacts.NOT_A_MONITOR) || problem.equals(NodeFacts.NOT_A_SERVER);
    return Finding.at(
        Rule.ANSWER_REFUSED,
        where,
        (wrongPort
            ? "Wrong port: " + problem + "."
            : "The check was rejected with an error: " + problem),
        wrongPort
            ? Facts.PORT_ADVICE
            : "Check the credentials and their ACL permissions: --user and"
                + " --password-file for nodes, --sentinel-user and --sentinel-password-file"
                + " for monitors.");
  }

  private static Stream<Finding> readers(Facts facts) {
    return Finding.ifAny(
        List.copyOf(facts.streamReaders()),
        Rule.STREAM_READER,
        "A program that is not a reachable Redis server reads the master's replication stream."
            + " WAIT and min-replicas-to-write can count it, but no failover can promote it.",
        "Attach migration and backup tools to a replica.");
  }

  private static Stream<Finding> silent(Facts facts) {
    return facts.nodes().stream()
        .filter(n -> !n.answered() && !n.refuses())
        .filter(n -> !facts.streamReaders().contains(n.address().toString()))
        .map(
            n ->
                aliveForOthers(facts, n.address())
                    ? unreachable(facts, n)
                    : Finding.at(
                        Rule.NODE_SILENT,
                        List.of(n.address()),
                        "The node is unreachable (" + n.problem() + ").",
                        CertificateHint.optionOr(
                            n.problem(),
                            "Start the server, or check the network."
                                + facts.forgetting(n.address()))));
  }

  private static Finding unreachable(Facts facts, NodeFacts node) {
    return Finding.at(
        Rule.ADDRESS_UNREACHABLE,
        List.of(node.address()),
        "The node's announced address is unreachable from this host ("
            + node.problem()
            + "), although other hosts reach it."
            + alias(facts, node).map(a -> " The same node responds at " + a + ".").orElse("")
            + " Clients on this host cannot use it after a failover.",
        "Set replica-announce-ip and replica-announce-port to an address that all"
            + " hosts can reach, or give clients an addressMap and this program"
            + " --address-map. If the node has just failed, check again in a moment."
            + " If it is a migration tool, attach it to a replica.");
  }

  /** A monitor, its master or a replica of it says that it is there. */
  private static boolean aliveForOthers(Facts facts, NodeAddress node) {
    boolean seen = instances(facts, node).anyMatch(MonitorFacts::up);
    boolean copies =
        facts.answering().stream()
            .flatMap(n -> n.info().replicas().stream())
            .anyMatch(f -> facts.identify(f.address()).equals(node) && f.state().equals("online"));
    boolean copied =
        facts.replicas().stream()
            .anyMatch(r -> r.info().linkUp() && facts.masterOf(r).equals(Optional.of(node)));
    return seen || copies || copied;
  }

  private static Stream<Map<String, String>> instances(Facts facts, NodeAddress node) {
    return facts.watching().stream()
        .flatMap(m -> Stream.concat(Stream.of(m.master()), m.replicas().stream()))
        .filter(i -> MonitorFacts.address(i).equals(Optional.of(node)));
  }

  private static Optional<NodeAddress> alias(Facts facts, NodeFacts node) {
    List<String> ids =
        instances(facts, node.address()).map(i -> i.getOrDefault("runid", "")).toList();
    return facts.answering().stream()
        .filter(n -> ids.contains(n.info().runId()))
        .map(NodeFacts::address)
        .findFirst();
  }

  private static Stream<Finding> masters(Facts facts) {
    List<NodeFacts> masters = facts.masters();
    if (facts.answering().isEmpty() || masters.isEmpty() && refusing(facts)) {
      return Stream.empty(); // nobody knows
    }
    if (masters.isEmpty()) {
      return Stream.of(
          Finding.at(
              Rule.NO_MASTER,
              facts.nodes().stream().map(NodeFacts::address).toList(),
              "No reachable node is a master. Clients on this host cannot write.",
              isNewGroup(facts)
                  ? "All nodes are empty and wait for a role (REPLICAOF 127.0.0.1 1). Run REPLICAOF NO ONE on one of them."
                  : facts.lacksVotes()
                      ? "Too few monitors can vote for a failover. Start the missing monitors, or"
                          + " choose the master with jedis-failover settle."
                      : "If the master is running, fix the network path to it. If a failover is in"
                          + " progress, wait. Otherwise choose a master with jedis-failover settle. For a group without automatic failover, use promote."));
    }
    if (masters.size() == 1) {
      return Stream.empty();
    }
    return Stream.of(
        Finding.at(
            Rule.SEVERAL_MASTERS,
            masters.stream().map(NodeFacts::address).toList(),
            "Several nodes are masters (split brain)."
                + facts.master().map(m -> " The group's master is " + m.address() + ".").orElse("")
                + " Writes to any other master are lost when it is demoted.",
            "If they are shards, check each one separately. Otherwise check again: monitors demote a former master within seconds. If both"
                + " remain, choose one with jedis-failover settle. Without monitors, run"
                + " REPLICAOF <host> <port> on the others, which deletes their data."));
  }

  /** Whether all nodes wait for a role, and none has data or a monitor's record of a master. */
  static boolean isNewGroup(Facts facts) {
    return facts.named().isEmpty()
        && facts.election().flatMap(ElectionFacts::stored).isEmpty()
        && facts.nodes().stream()
            .allMatch(
                n ->
                    n.answered()
                        && LinkRules.awaitsRole(n)
                        && !n.info().loading()
                        && n.info().keys().orElse(1) == 0);
  }

  /** One that refuses to answer may be the master. */
  private static boolean refusing(Facts facts) {
    return facts.nodes().stream().anyMatch(NodeFacts::refuses);
  }

  private static Stream<Finding> candidates(Facts facts) {
    Optional<NodeFacts> master = facts.master();
    if (master.isEmpty()) {
      return Stream.empty();
    }
    List<NodeFacts> replicas = facts.replicas();
    if (facts.nodes().size() == facts.masters().size()) {
      return Stream.of(
          Finding.at(
              Rule.NO_REPLICA,
              List.of(master.get().address()),
              "The master has no replica, so no failover is possible.",
              "Start a second, empty server with replicaof set to this master, and a third one for node election. For a development server, use --ignore no-replica,unmonitored."));
    }
    boolean noCandidate =
        !replicas.isEmpty()
            && replicas.stream().allMatch(r -> r.info().priority().equals(OptionalLong.of(0)));
    return noCandidate
        ? Stream.of(
            Finding.at(
                Rule.NO_CANDIDATE,
                replicas.stream().map(NodeFacts::address).toList(),
                "All replicas have replica-priority 0, so no failover is possible.",
                "Run CONFIG SET replica-priority 100 on the replicas that may be promoted"
                    + ConfigAdvice.PERMANENT
                    + "."))
        : Stream.empty();
  }

  private static Stream<Finding> watchers(Facts facts) {
    Optional<NodeFacts> master = facts.master();
    if (!facts.monitors().isEmpty()
        || facts.activeElection().isPresent()
        || master.isEmpty()
        || master.get().access().watchers().isEmpty()) {
      return Stream.empty();
    }
    long watchers = master.get().access().watchers().getAsLong();
    List<NodeAddress> where = List.of(master.get().address());
    return Stream.of(
        watchers == 0
            ? Finding.at(
                Rule.UNMONITORED,
                where,
                "No monitor watches the master, so there is no automatic failover.",
                (facts.nodes(n -> n.lacks("CONFIG")).isEmpty()
                        ? ""
                        : "Node election needs CONFIG, which is renamed or disabled. First enable it, or set renameCommand. ")
                    + "Start an application with these nodes, or jedis-failover monitor. Their node election needs three Redis servers"
                    + " and no other process. Otherwise run three monitors or Redis Sentinels on three"
                    + " hosts, or be prepared to promote a replica manually. If a managed service handles failover, use"
                    + " --ignore unmonitored.")
            : Finding.at(
                Rule.MONITORS_UNSEEN,
                where,
                "The master has monitors (" + watchers + ") that were not checked.",
                "Give the address of a monitor with --sentinels."));
  }
}
