package io.github.jedisfailover.internal.program.cli.settle;

import io.github.jedisfailover.internal.program.doctor.ElectionFacts;
import io.github.jedisfailover.internal.program.doctor.Facts;
import io.github.jedisfailover.internal.program.doctor.NodeFacts;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Checks whether a node can be forced to be the master, and lists the risks. Pure. */
@NullMarked
final class SettleChecks {
  private SettleChecks() {}

  /** Why the node cannot become the master, even with {@code --force}; empty if it can. */
  static Optional<String> impossible(NodeFacts next) {
    if (!next.answered()) {
      return Optional.of(next.address() + " does not respond: " + next.problem());
    }
    boolean syncing = next.info().syncing().orElse(false);
    return next.info().loading() || syncing
        ? Optional.of(
            next.address() + " is still loading or synchronizing its data. Try again later.")
        : Optional.empty();
  }

  /** Why node election must not use the node, even with {@code --force}; empty if it may. */
  static Optional<String> foreign(Facts facts, NodeAddress node) {
    return facts.activeElection().stream()
        .flatMap(election -> election.registers().stream())
        .filter(r -> r.node().equals(node) && r.state() == ElectionFacts.State.FOREIGN)
        .map(r -> node + " cannot become the master, because " + r.whyForeign() + ".")
        .findFirst();
  }

  /** Omits the nodes that a leader of node election leaves alone. */
  static Facts withoutForeign(Facts facts) {
    List<NodeFacts> own =
        facts.nodes().stream().filter(n -> !facts.isForeign(n.address())).toList();
    return new Facts(facts.group(), own, facts.monitors());
  }

  /** An objection that {@code --force} overrides: the current master seems to be running. */
  static Optional<String> objection(Facts facts, NodeFacts next) {
    Optional<NodeAddress> master = facts.named().or(() -> facts.masterOf(next));
    boolean masterResponds = facts.master().isPresent();
    Optional<NodeAddress> linked =
        facts.replicas().stream()
            .filter(r -> r.info().linkUp() && facts.masterOf(r).equals(master))
            .filter(r -> !masterResponds || r == next)
            .map(NodeFacts::address)
            .findFirst();
    if (linked.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        masterResponds
            ? "Master "
                + master.get()
                + " is running and "
                + next.address()
                + " is its replica. Use switchover, which loses no writes"
            : "Master "
                + master.get()
                + " is unreachable from this host but may be running, because "
                + linked.get()
                + " is still connected to it");
  }

  /**
   * Whether a command that has lost the lead may take it again. Meanwhile, another master may have
   * accepted writes that were not saved, or have overwritten the chosen node.
   *
   * @param chosen the node as it was when the operator chose it
   */
  static boolean mayRepeat(NodeFacts chosen, Facts now) {
    Predicate<NodeFacts> isChosen = node -> node.info().runId().equals(chosen.info().runId());
    List<NodeFacts> nodes = withoutForeign(now).answering();
    return now.answering().stream().anyMatch(isChosen)
        && nodes.stream()
            .filter(isChosen.negate().and(NodeFacts::master))
            .allMatch(other -> isEmpty(other) && isEmpty(chosen));
  }

  private static boolean isEmpty(NodeFacts node) {
    return !node.info().loading() && node.info().keys().orElse(1) == 0;
  }

  /** The risks that the operator accepts by forcing a master. */
  static List<String> risks(Facts facts, boolean groupNamed) {
    List<String> risks = new ArrayList<>();
    int all = facts.voters();
    int responding = facts.watching().size();
    facts.activeElection().ifPresent(election -> addRisks(risks, election, groupNamed));
    if (facts.activeElection().isEmpty() && responding <= all / 2) {
      String others =
          facts.monitors().stream()
              .filter(m -> !m.knowsGroup())
              .map(m -> m.address().toString())
              .collect(Collectors.joining(", "));
      risks.add(
          "Only "
              + responding
              + " of "
              + all
              + " monitors respond. If the others ("
              + others
              + ") are running behind a network partition, they may use another master"
              + " (split brain). When the partition heals, your choice wins and the other"
              + " side's writes are lost.");
    }
    List<NodeAddress> unreachable =
        facts.nodes().stream().filter(n -> !n.answered()).map(NodeFacts::address).toList();
    if (!unreachable.isEmpty() && DivergedDatasets.different(facts).isEmpty()) {
      risks.add(
          "Every reachable node is empty. The data on "
              + unreachable
              + " cannot be saved and will be deleted when these nodes rejoin as replicas.");
    }
    return risks;
  }

  private static void addRisks(List<String> risks, ElectionFacts election, boolean groupNamed) {
    if (!election.missing().isEmpty()) {
      risks.add(
          "Too few nodes respond for an election. If the others %s are running behind a network partition, they may have another master (split brain). When the partition heals, your choice wins and the other side's writes are lost."
              .formatted(election.missing()));
    }
    if (election.stored().isEmpty() && !groupNamed) {
      risks.add(
          "No node has election state, so the master name is taken to be '%s'. Clients with another masterName reject these nodes afterwards. Set it with --master-name."
              .formatted(election.group()));
    }
  }
}
