package io.github.jedisfailover.internal.monitor.election.register;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * The nodes whose registers count. During a change both sets apply, so that a majority of the old
 * members and a majority of the new ones cannot elect two leaders.
 *
 * @param next equal to {@code current} unless a change is in progress
 */
@NullMarked
public record Members(Set<NodeAddress> current, Set<NodeAddress> next) {
  public Members {
    boolean same = current.equals(next);
    current = sorted(current);
    next = same ? current : sorted(next);
  }

  private static Set<NodeAddress> sorted(Set<NodeAddress> nodes) {
    return Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
  }

  public static Members of(Set<NodeAddress> nodes) {
    return new Members(nodes, nodes);
  }

  public boolean isChanging() {
    return !current.equals(next);
  }

  /** The size of the larger set. */
  public int size() {
    return Math.max(current.size(), next.size());
  }

  public Set<NodeAddress> all() {
    Set<NodeAddress> all = new TreeSet<>(current);
    if (isChanging()) {
      all.addAll(next);
    }
    return all;
  }

  /** Whether these nodes are a majority. Two addresses of one process count once. */
  public boolean hasMajority(Collection<NodeReport> nodes) {
    return isMajority(current, nodes) && isMajority(next, nodes);
  }

  private static boolean isMajority(Set<NodeAddress> members, Collection<NodeReport> nodes) {
    Set<String> processes = new HashSet<>();
    for (NodeReport node : nodes) {
      if (members.contains(node.address())) {
        processes.add(node.runId());
      }
    }
    return 2 * processes.size() > members.size();
  }
}
