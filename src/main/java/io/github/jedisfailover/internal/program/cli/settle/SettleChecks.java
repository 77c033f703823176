package io.github.jedisfailover.internal.program.cli.settle;

import io.github.jedisfailover.internal.program.doctor.Facts;
import io.github.jedisfailover.internal.program.doctor.NodeFacts;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** What speaks against a decision, and what it risks; pure. */
@NullMarked
final class SettleChecks {
  private SettleChecks() {}

  /** What nobody can wish for. */
  static Optional<String> impossible(NodeFacts next) {
    if (!next.answered()) {
      return Optional.of(next.address() + " does not respond: " + next.problem());
    }
    boolean copying = next.info().syncing().orElse(false);
    return next.info().loading() || copying
        ? Optional.of(
            next.address() + " is still loading or synchronizing its data. Try again later.")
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
              + " monitors respond. If the others ("
              + silent
              + ") are running behind a network partition, they may use another master"
              + " (split brain). When the partition heals, your choice wins and the other"
              + " side's writes are lost.");
    }
    List<NodeAddress> silent =
        facts.nodes().stream().filter(n -> !n.answered()).map(NodeFacts::address).toList();
    if (!silent.isEmpty() && DivergedDatasets.different(facts).isEmpty()) {
      risks.add(
          "Every reachable node is empty. The data on "
              + silent
              + " cannot be saved and will be deleted when these nodes rejoin as replicas.");
    }
    return risks;
  }
}
