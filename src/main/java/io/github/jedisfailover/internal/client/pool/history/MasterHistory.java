package io.github.jedisfailover.internal.client.pool.history;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.client.lag.Position;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the replication ID and recent offsets of the last master, to recognize a promoted
 * replica that this client has never been connected to. Thread-safe.
 */
@NullMarked
public final class MasterHistory {
  /** A promoted replica may lack the writes of this period. A stale snapshot lacks more. */
  private static final long LAG_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The master had {@code latest} at {@code seenAt}, and {@code requiredOffset} earlier. */
  private record Known(Position latest, long seenAt, long requiredOffset) {}

  private volatile @Nullable Known known;

  public void saw(Position position, long now) {
    Known last = known;
    if (last == null || !last.latest().history().equals(position.history())) {
      known = new Known(position, now, position.offset());
    } else if (now - last.seenAt() >= LAG_NANOS) {
      known = new Known(position, now, last.latest().offset());
    }
  }

  /**
   * Returns whether a node continues that master's data. A server that has restarted from a
   * snapshot reports the same former ID, so the process must also have run while the master was
   * observed.
   */
  public boolean isContinuedBy(NodeInfo replication, long uptimeSeconds, long now) {
    Known last = known;
    return last != null
        && last.latest().history().equals(replication.formerHistory())
        && replication.formerUntil().orElse(0) > last.requiredOffset()
        && uptimeSeconds >= TimeUnit.NANOSECONDS.toSeconds(now - last.seenAt());
  }
}
