package io.github.jedisfailover.internal.cli;

import io.github.jedisfailover.internal.doctor.Facts;
import io.github.jedisfailover.internal.doctor.NodeFacts;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What speaks against a decision, and what it risks; pure. */
final class SettleChecks {
  private SettleChecks() {}

  /** What nobody can wish for. */
  static Optional<String> impossible(NodeFacts next) {
    if (!next.answered()) {
      return Optional.of(next.address() + " does not answer: " + next.problem());
    }
    boolean copying = next.info().syncing().orElse(false);
    return next.info().loading() || copying
        ? Optional.of(next.address() + " has not all its data yet: wait until it has")
        : Optional.empty();
  }

  /** What whoever knows better may overrule. */
  static Optional<String> doubt(Facts facts, NodeFacts next) {
    Optional<NodeAddress> master = facts.named();
    boolean lives = facts.master().isPresent();
    Optional<NodeAddress> linked =
        facts.replicas().stream()
            .filter(r -> r.info().linkUp() && r.info().masterAddress().equals(master))
            .filter(r -> !lives || r == next)
            .map(NodeFacts::address)
            .findFirst();
    if (linked.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        lives
            ? "the master "
                + master.get()
                + " lives, and "
                + next.address()
                + " copies it: use"
                + " switchover, which loses nothing"
            : "the master "
                + master.get()
                + " does not answer here, but "
                + linked.get()
                + " has a connection to it: it may be alive");
  }

  /** What it takes on itself. */
  static List<String> risks(Facts facts) {
    List<String> risks = new ArrayList<>();
    int all = facts.voters();
    int there = facts.watching().size();
    if (there <= all / 2) {
      String silent =
          facts.monitors().stream()
              .filter(m -> !m.knowsGroup())
              .map(m -> m.address().toString())
              .collect(Collectors.joining(", "));
      risks.add(
          "Only "
              + there
              + " of "
              + all
              + " monitors answer. If the others ("
              + silent
              + ") live and are only cut off, they may have made another node the master, or still"
              + " have the old one: both sides then take writes, and when they meet again this"
              + " decision counts and the writes of the other side are lost.");
    }
    List<NodeAddress> silent =
        facts.nodes().stream().filter(n -> !n.answered()).map(NodeFacts::address).toList();
    if (!silent.isEmpty() && DataSides.different(facts).isEmpty()) {
      risks.add(
          "Every node that answers is empty. The data of "
              + silent
              + " cannot be saved, and are deleted when these nodes return as replicas.");
    }
    return risks;
  }
}
