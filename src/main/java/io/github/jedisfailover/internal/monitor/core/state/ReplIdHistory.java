package io.github.jedisfailover.internal.monitor.core.state;

import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Records which replication ID succeeded which, and at what offset. Each promotion creates a new
 * ID, and INFO reports only the previous one. After two promotions a node therefore no longer shows
 * how much of its original master's stream it has.
 */
@NullMarked
public final class ReplIdHistory {
  public static final long UNKNOWN = -1;

  private static final int MAX_FORKS = 64;

  private record Fork(String from, long offset) {}

  private final Map<String, Fork> forks = new LinkedHashMap<>();

  public void learn(Data data) {
    learn(data.history(), data.former(), data.formerUntil());
  }

  public void learn(String replicationId, String former, long offset) {
    if (replicationId.isEmpty() || former.isEmpty()) {
      return;
    }
    forks.put(replicationId, new Fork(former, offset));
    if (forks.size() > MAX_FORKS) {
      forks.remove(forks.keySet().iterator().next());
    }
  }

  /** Returns the IDs from which this one is known to descend. */
  public Set<String> ancestors(String replicationId) {
    Set<String> found = new HashSet<>();
    Fork fork = forks.get(replicationId);
    while (fork != null && found.add(fork.from())) {
      fork = forks.get(fork.from());
    }
    return found;
  }

  /**
   * Returns the offset that a node reached under a replication ID, even if it was promoted since;
   * {@link #UNKNOWN} if its ID does not descend from that one.
   */
  public long position(Data data, String replicationId) {
    if (data.history().equals(replicationId)) {
      return data.offset();
    }
    long position = data.offset();
    Fork fork = data.former().isEmpty() ? null : new Fork(data.former(), data.formerUntil());
    for (int step = 0; fork != null && step <= MAX_FORKS; step++) { // The IDs may form a cycle.
      position = Math.min(position, fork.offset());
      if (fork.from().equals(replicationId)) {
        return position;
      }
      fork = forks.get(fork.from());
    }
    return UNKNOWN;
  }
}
