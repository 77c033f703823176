package io.github.jedisfailover.internal.program.doctor;

import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Who copies whom, and how well. */
final class LinkRules {
  private static final long LAG_SECONDS = 10;

  private LinkRules() {}

  static Stream<Finding> of(Facts facts) {
    return facts.replicas().stream()
        .flatMap(r -> Stream.of(down(facts, r), follows(facts, r), lag(facts, r)))
        .flatMap(Optional::stream);
  }

  private static Optional<Finding> down(Facts facts, NodeFacts replica) {
    if (replica.info().linkUp() || TopologyRules.isNewGroup(facts)) {
      return Optional.empty();
    }
    boolean syncing = replica.info().syncing().orElse(false);
    if (replica.keptApart(facts)) {
      return Optional.of(apart(replica));
    }
    if (awaitsRole(replica)) {
      // Without a master, the finding no-master gives the remedy once for all nodes.
      return facts
          .master()
          .map(
              master ->
                  Finding.at(
                      Rule.LINK_DOWN,
                      List.of(replica.address()),
                      "The node waits for a role (REPLICAOF 127.0.0.1 1) and receives no writes.",
                      "Start an application that monitors this group, which makes the node a replica of "
                          + master.address()
                          + "."));
    }
    String of = replica.info().masterAddress().map(NodeAddress::toString).orElse("?");
    return Optional.of(
        Finding.at(
            Rule.LINK_DOWN,
            List.of(replica.address()),
            syncing
                ? "The replica is synchronizing with "
                    + of
                    + " and cannot be used until it has finished."
                : "The replica has had no connection to its master "
                    + of
                    + (replica.linkDownSeconds().isPresent()
                        ? " for " + replica.linkDownSeconds().getAsLong() + " s"
                        : " since it started")
                    + ". It receives no new writes.",
            syncing
                ? "Wait. If the synchronization keeps restarting, check"
                    + " client-output-buffer-limit replica and repl-timeout."
                : causes(facts, replica)));
  }

  private static String causes(Facts facts, NodeFacts replica) {
    boolean asDefault = List.of("", "default").contains(replica.setting("masteruser").orElse(""));
    return asDefault && !facts.nodes(NodeFacts::ignoresRequirepass).isEmpty()
        ? "A changed password is not in force on all nodes, so the master may still expect the old one. Fix the finding requirepass-ignored first, and then check the replica's log."
        : "Check the replica's log. The usual causes are a wrong masterauth, the network and an incompatible version.";
  }

  static boolean awaitsRole(NodeFacts node) {
    return node.info().masterAddress().equals(Optional.of(NodeFacts.NOBODY));
  }

  private static Finding apart(NodeFacts replica) {
    return Finding.at(
        Rule.DATA_UNDECIDED,
        List.of(replica.address()),
        "The replica is detached from replication to protect its data while the"
            + " monitors choose a master. Clients may be blocked.",
        "Check again in a few seconds. If the replica stays detached, the finding"
            + " failover-prevented gives the reason. To see the data on each node, run jedis-failover settle.");
  }

  private static Optional<Finding> follows(Facts facts, NodeFacts replica) {
    Optional<NodeFacts> master = facts.master();
    Optional<NodeAddress> of = facts.masterOf(replica);
    if (master.isEmpty()
        || of.isEmpty()
        || replica.keptApart(facts)
        || isAt(facts, master.get(), of.get())) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.at(
            Rule.REPLICA_OF_OTHER,
            List.of(replica.address()),
            "The replica replicates from "
                + of.get()
                + " instead of the master "
                + master.get().address()
                + ". This adds lag, and the monitors do not rely on the replica.",
            replicationAddress(facts, master.get(), replica)
                .map(
                    to ->
                        "Run REPLICAOF %s %d on the replica. This deletes any data that the master lacks."
                            .formatted(to.host(), to.port()))
                .orElse(
                    "Run REPLICAOF on the replica, with the address at which that server reaches the master. This deletes any data that the master lacks.")));
  }

  /**
   * The address at which another replica reaches the master. The operator's own route may be a
   * forwarded port, and a loopback address works only on the master's host.
   */
  private static Optional<NodeAddress> replicationAddress(
      Facts facts, NodeFacts master, NodeFacts replica) {
    boolean local = replica.info().masterAddress().filter(LinkRules::isLoopback).isPresent();
    return facts.replicas().stream()
        .filter(r -> r.info().linkUp() && facts.masterOf(r).equals(Optional.of(master.address())))
        .flatMap(r -> r.info().masterAddress().stream())
        .filter(address -> local || !isLoopback(address))
        .findFirst();
  }

  private static boolean isLoopback(NodeAddress address) {
    return IpText.isLoopback(address.host());
  }

  /** By its own address, or by another of which we know only that it leads to no other node. */
  private static boolean isAt(Facts facts, NodeFacts master, NodeAddress address) {
    return master.address().equals(address)
        || facts.answering().stream().noneMatch(n -> n.address().equals(address));
  }

  private static Optional<Finding> lag(Facts facts, NodeFacts replica) {
    if (!replica.info().linkUp() || facts.master().isEmpty()) {
      return Optional.empty();
    }
    long seconds = facts.lagSeconds(replica).orElse(0);
    long bytes = facts.lagBytes(replica).orElse(0);
    // The two were not asked in the same instant: what is written in a second is no lag.
    long tolerated =
        Math.max(
            facts.master().get().backlog().orElse(Long.MAX_VALUE),
            facts.bytesPerSecond().orElse(0));
    if (seconds <= LAG_SECONDS && bytes <= tolerated) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.at(
            Rule.REPLICA_LAGGING,
            List.of(replica.address()),
            "The replica is "
                + bytes
                + " bytes behind and last acknowledged "
                + seconds
                + " s ago. A failover to it would lose the missing writes.",
            "Check the replica for a slow disk, slow commands or a saturated network."));
  }
}
