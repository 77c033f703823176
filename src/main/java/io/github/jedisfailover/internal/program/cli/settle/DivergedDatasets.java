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
 * Which nodes hold data that others lack, by what they prove of it: a history and a place in it.
 * What proves nothing counts as different. Pure.
 */
@NullMarked
final class DivergedDatasets {
  private static final Comparator<NodeFacts> MOST_FIRST =
      Comparator.comparing(NodeFacts::replica)
          .thenComparing(Comparator.comparingLong(DivergedDatasets::written).reversed())
          .thenComparing(NodeFacts::address);

  private DivergedDatasets() {}

  /** One node for each data set, the fullest; nodes without keys have none. */
  static List<NodeFacts> different(Facts facts) {
    return notIn(List.of(), facts);
  }

  /** Whose data are gone if this node becomes the master. */
  static List<NodeFacts> losers(NodeFacts winner, Facts facts) {
    return notIn(List.of(winner), facts);
  }

  private static List<NodeFacts> notIn(List<NodeFacts> kept, Facts facts) {
    List<NodeFacts> sides = new ArrayList<>(kept);
    facts.answering().stream()
        .filter(n -> n.info().keys().orElse(1) > 0)
        .sorted(MOST_FIRST)
        .filter(n -> sides.stream().noneMatch(s -> s == n || hasAllOf(s, n)))
        .forEach(sides::add);
    return sides.subList(kept.size(), sides.size());
  }

  private static boolean hasAllOf(NodeFacts one, NodeFacts other) {
    NodeInfo a = one.info();
    NodeInfo b = other.info();
    if (b.linkUp() && b.masterAddress().equals(Optional.of(one.address()))) {
      return true;
    }
    if (a.history().isEmpty() || b.history().isEmpty() || b.syncing().orElse(false)) {
      return false;
    }
    return a.history().equals(b.history())
        ? written(one) >= written(other)
        : a.formerHistory().equals(b.history())
            && written(other) < a.formerUntil().orElse(Long.MIN_VALUE);
  }

  private static long written(NodeFacts node) {
    return node.info().written().orElse(-1);
  }
}
