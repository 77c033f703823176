package io.github.jedisfailover.internal.monitor.core.state;

import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Which history continues which, and how far. Each promotion begins a new one, and a node tells of
 * the last one before it alone: after two it no longer shows what it has of its master's.
 */
@NullMarked
public final class ReplIdHistory {
  public static final long UNKNOWN = -1;

  private static final int MOST_FORKS = 64;

  private record Fork(String from, long offset) {}

  private final Map<String, Fork> forks = new LinkedHashMap<>();

  public void learn(Data data) {
    if (data.history().isEmpty() || data.former().isEmpty()) {
      return;
    }
    forks.put(data.history(), new Fork(data.former(), data.formerUntil()));
    if (forks.size() > MOST_FORKS) {
      forks.remove(forks.keySet().iterator().next());
    }
  }

  /** How far a node is in a history, also if it was made a master out of it. */
  public long position(Data data, String history) {
    if (data.history().equals(history)) {
      return data.offset();
    }
    long position = data.offset();
    Fork fork = data.former().isEmpty() ? null : new Fork(data.former(), data.formerUntil());
    for (int step = 0; fork != null && step <= MOST_FORKS; step++) { // servers may name a circle
      position = Math.min(position, fork.offset());
      if (fork.from().equals(history)) {
        return position;
      }
      fork = forks.get(fork.from());
    }
    return UNKNOWN;
  }
}
