package io.github.jedisfailover.internal.program.doctor;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Reports the faults that the leader or a voter has found in a node. */
@NullMarked
public final class VerdictRules {
  private VerdictRules() {}

  /** Returns one finding for each node with a verdict. */
  public static Stream<Finding> of(Facts facts) {
    return facts.nodes().stream()
        .map(NodeFacts::address)
        .flatMap(node -> verdict(facts, node).map(reason -> finding(node, reason)).stream());
  }

  /** Returns the first fault that any monitor reports for this node. */
  public static Optional<AvoidReason> verdict(Facts facts, NodeAddress node) {
    Stream<AvoidReason> ofLeader =
        facts.election().stream()
            .flatMap(election -> election.leader().verdicts().entrySet().stream())
            .filter(verdict -> facts.identify(verdict.getKey()).equals(node))
            .map(Map.Entry::getValue);
    Stream<AvoidReason> ofVoters =
        facts.watching().stream()
            .flatMap(voter -> Stream.concat(Stream.of(voter.master()), voter.replicas().stream()))
            .filter(i -> MonitorFacts.address(i).map(facts::identify).equals(Optional.of(node)))
            .flatMap(i -> AvoidReason.of(i.getOrDefault(AvoidReason.FIELD, "")).stream());
    return Stream.concat(ofLeader, ofVoters)
        .filter(AvoidReason::isFault)
        .min(Comparator.naturalOrder());
  }

  private static Finding finding(NodeAddress node, AvoidReason reason) {
    boolean master = reason == AvoidReason.DIVERGED_MASTER;
    return Finding.at(
        master ? Rule.MASTER_DIVERGED : Rule.REPLICA_AVOIDED,
        List.of(node),
        (master ? "The master " : "The replica ") + reason.problem() + ".",
        reason.fix() + ".");
  }
}
