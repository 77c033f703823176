package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.text.Parsed;
import io.github.jedisfailover.internal.monitor.core.message.SyncReplicaReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Parses a monitor's reply to {@code SENTINEL COPIES}. */
@NullMarked
final class CopiesReplyParser {
  private CopiesReplyParser() {}

  /**
   * @return {@link SyncReplicaReport#NONE} if the reply has another format, for example from a
   *     Redis Sentinel
   */
  static SyncReplicaReport parse(@Nullable Object reply) {
    if (!(reply instanceof List<?> parts)) {
      return SyncReplicaReport.NONE;
    }
    boolean wellFormed =
        parts.size() == 5
            && parts.get(0) instanceof Long
            && parts.get(1) instanceof Long
            && parts.get(2) instanceof byte[]
            && parts.get(3) instanceof List<?>
            && parts.get(4) instanceof List<?>;
    if (!wellFormed) {
      return SyncReplicaReport.NONE;
    }

    List<?> nodes = (List<?>) parts.get(3);
    Set<NodeAddress> attached = new HashSet<>();
    for (int i = 0; i + 1 < nodes.size(); i += 2) {
      Parsed.address(Connections.text(nodes.get(i)), Connections.text(nodes.get(i + 1)))
          .ifPresent(attached::add);
    }
    Set<String> caughtUp = new HashSet<>();
    ((List<?>) parts.get(4)).forEach(runId -> caughtUp.add(Connections.text(runId)));
    int copies = (int) Math.min(Integer.MAX_VALUE, (Long) parts.get(0));
    String replicationId = Connections.text(parts.get(2));
    return new SyncReplicaReport(copies, (Long) parts.get(1), replicationId, attached, caughtUp);
  }
}
