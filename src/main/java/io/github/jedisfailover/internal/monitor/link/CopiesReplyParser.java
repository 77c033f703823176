package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.text.Parsed;
import io.github.jedisfailover.internal.monitor.core.message.SyncReplicaReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Reads a voter's answer to {@code SENTINEL COPIES}. */
@NullMarked
final class CopiesReplyParser {
  private CopiesReplyParser() {}

  /**
   * @return {@link SyncReplicaReport#NONE} if it is not that of a voter of ours
   */
  static SyncReplicaReport news(Object reply) {
    boolean wellFormed =
        reply instanceof List<?> parts
            && parts.size() == 5
            && parts.get(0) instanceof Long
            && parts.get(1) instanceof Long
            && parts.get(2) instanceof byte[]
            && parts.get(3) instanceof List<?>
            && parts.get(4) instanceof List<?>;
    if (!wellFormed) {
      return SyncReplicaReport.NONE;
    }
    List<?> parts = (List<?>) reply;
    List<?> nodes = (List<?>) parts.get(3);
    Set<NodeAddress> attached = new HashSet<>();
    for (int i = 0; i + 1 < nodes.size(); i += 2) {
      Parsed.address(Connections.text(nodes.get(i)), Connections.text(nodes.get(i + 1)))
          .ifPresent(attached::add);
    }
    Set<String> level = new HashSet<>();
    ((List<?>) parts.get(4)).forEach(runId -> level.add(Connections.text(runId)));
    int copies = (int) Math.min(Integer.MAX_VALUE, (Long) parts.get(0));
    String history = Connections.text(parts.get(2));
    return new SyncReplicaReport(copies, (Long) parts.get(1), history, attached, level);
  }
}
