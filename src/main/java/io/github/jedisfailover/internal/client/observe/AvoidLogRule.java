package io.github.jedisfailover.internal.client.observe;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the log reports that reads avoid a replica, and that they use it again. A replica
 * that stalls repeatedly is reported once a minute. One that serves no reads at all is left to
 * {@link ReplicaLogRule}. The class is pure, and times are in milliseconds. Not thread-safe.
 */
@NullMarked
final class AvoidLogRule {
  private static final long REPEAT_MILLIS = 60_000;

  private final Output output;
  private final Map<NodeAddress, Line> lines = new HashMap<>();
  private List<NodeAddress> serving = List.of();
  private Map<NodeAddress, AvoidReason> avoided = Map.of();

  /** Writes the lines. */
  interface Output {
    void avoided(NodeAddress replica, AvoidReason reason);

    void usedAgain(NodeAddress replica);
  }

  /** The last reason that was logged for a replica, and whether its end was logged. */
  private record Line(AvoidReason reason, long at, boolean ended) {}

  AvoidLogRule(Output output) {
    this.output = output;
  }

  void changed(TopologySnapshot now, Map<NodeAddress, AvoidReason> verdicts, long millis) {
    now.master()
        .map(NodeView::address)
        .filter(master -> verdicts.get(master) == AvoidReason.DIVERGED_MASTER)
        .filter(master -> avoided.get(master) != AvoidReason.DIVERGED_MASTER)
        .ifPresent(master -> output.avoided(master, AvoidReason.DIVERGED_MASTER));
    lines.keySet().retainAll(now.replicas().stream().map(NodeView::address).toList());
    serving = now.replicas().stream().filter(NodeView::fitForReads).map(NodeView::address).toList();
    avoided = verdicts;
    reportDue(millis);
  }

  /** Writes the lines that are due. */
  void reportDue(long millis) {
    for (NodeAddress replica : serving) {
      AvoidReason reason = avoided.get(replica);
      if (reason == AvoidReason.DIVERGED_MASTER) {
        continue; // The verdicts are newer than the topology.
      }
      Line last = lines.get(replica);
      if (reason == null && last != null && !last.ended()) {
        lines.put(replica, new Line(last.reason(), last.at(), true));
        output.usedAgain(replica);
      } else if (reason != null
          && (last == null
              || last.reason() != reason
              || last.ended() && millis - last.at() >= REPEAT_MILLIS)) {
        lines.put(replica, new Line(reason, millis, false));
        output.avoided(replica, reason);
      }
    }
  }

  boolean isAvoided(NodeAddress replica) {
    return avoided.containsKey(replica);
  }

  /** Whether a line will become due without any further event. */
  boolean hasPendingReport() {
    return serving.stream().anyMatch(r -> avoided.containsKey(r) && hasEnded(lines.get(r)));
  }

  private static boolean hasEnded(@Nullable Line line) {
    return line != null && line.ended();
  }
}
