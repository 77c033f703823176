package io.github.jedisfailover.internal.program.cli.settle;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.program.doctor.Facts;
import io.github.jedisfailover.internal.program.doctor.NodeFacts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the nodes that have data that others lack, by comparing replication IDs and offsets.
 * Datasets that cannot be compared count as different. Pure.
 */
@NullMarked
final class DivergedDatasets {
  private static final Comparator<NodeFacts> MOST_COMPLETE_FIRST =
      Comparator.comparing(NodeFacts::replica)
          .thenComparing(Comparator.comparingLong(DivergedDatasets::offset).reversed())
          .thenComparing(NodeFacts::address);

  private DivergedDatasets() {}

  /** The most complete node of each dataset. Nodes without keys are omitted. */
  static List<NodeFacts> different(Facts facts) {
    return notIn(List.of(), facts);
  }

  /** The nodes whose data is lost if this node becomes the master. */
  static List<NodeFacts> losers(NodeFacts winner, Facts facts) {
    return notIn(List.of(winner), facts);
  }

  private static List<NodeFacts> notIn(List<NodeFacts> kept, Facts facts) {
    List<NodeFacts> datasets = new ArrayList<>(kept);
    facts.answering().stream()
        .filter(n -> n.info().keys().orElse(1) > 0)
        .sorted(MOST_COMPLETE_FIRST)
        .filter(n -> datasets.stream().noneMatch(s -> s == n || hasAllOf(s, n)))
        .forEach(datasets::add);
    return datasets.subList(kept.size(), datasets.size());
  }

  static boolean hasAllOf(NodeFacts one, NodeFacts other) {
    NodeInfo a = one.info();
    NodeInfo b = other.info();
    if (b.linkUp() && b.masterAddress().equals(Optional.of(one.address()))) {
      return true;
    }
    if (a.history().isEmpty() || b.history().isEmpty() || b.syncing().orElse(false)) {
      return false;
    }
    return a.history().equals(b.history())
        ? a.master() && b.linkUp() || offset(one) >= offset(other)
        : a.formerHistory().equals(b.history())
            && offset(other) < a.formerUntil().orElse(Long.MIN_VALUE);
  }

  private static long offset(NodeFacts node) {
    return node.info().written().orElse(-1);
  }
}
