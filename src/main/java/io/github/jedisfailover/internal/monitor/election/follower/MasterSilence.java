package io.github.jedisfailover.internal.monitor.election.follower;

import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Heartbeat;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how long the master has not answered the leaders, according to their heartbeats. The next
 * leader continues from that time, so a rolling restart does not postpone a failover.
 */
@NullMarked
final class MasterSilence {
  /** A change of the leader takes less. In a longer gap, the master may have worked unobserved. */
  private static final long MAX_GAP_MILLIS = 5_000;

  /** The record of the last heartbeat, if that heartbeat reported a silent master. */
  private @Nullable ElectionRecord reported;

  private long reportedAt;
  private long since;

  /** The earliest time counts, because a leader that has just started may not know it. */
  void heard(Heartbeat heartbeat, long now) {
    if (!heartbeat.provisional()) {
      since = now - Math.max(heartbeat.silentMillis(), millis(heartbeat.record(), now));
      reported = heartbeat.silentMillis() >= Heartbeat.PERIOD_MILLIS ? heartbeat.record() : null;
      reportedAt = now;
    }
  }

  /** These nodes have answered this client itself. */
  void answered(Set<NodeAddress> nodes) {
    if (reported != null && nodes.contains(reported.master())) {
      reported = null;
    }
  }

  /** Returns 0 if this record's master is not known to be silent. */
  long millis(ElectionRecord record, long now) {
    ElectionRecord before = reported;
    if (before == null || !before.hasSameMaster(record)) {
      return 0;
    }
    boolean reached = before.suspect() && !record.suspect();
    boolean outdated = now - reportedAt > Math.min(MAX_GAP_MILLIS, record.downAfterMillis());
    return reached || outdated ? 0 : now - since;
  }
}
