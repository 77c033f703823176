package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.WarnPace;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;

/**
 * Nodes that do not tell how far they are, mostly since the user may not run INFO. Time stands in
 * for the proof then: for a replica that does not tell, or for all if the master does not.
 * Thread-safe.
 */
@NullMarked
public final class InfoRefusals {
  /** So long after a write a node without a proof may serve its readers. */
  static final long UNPROVEN_NANOS = 2_000_000_000L;

  /** Somebody may give the right. */
  private static final long LAST_NANOS = 60_000_000_000L;

  private static final Log log = Log.of(InfoRefusals.class);

  private final MonotonicClock clock;
  private final String client;
  private final ReentrantLock lock = new ReentrantLock();
  private final WarnPace warnings = new WarnPace(); // under the lock
  private final Map<NodeAddress, Long> replicas = new ConcurrentHashMap<>();
  private volatile boolean master;
  private volatile long masterAt;

  public InfoRefusals(MonotonicClock clock, String client) {
    this.clock = clock;
    this.client = client;
  }

  void byMaster(String why) {
    masterAt = clock.nanos();
    master = true;
    if (isWarningDue()) {
      log.warn(
          "[{}] cannot read replication offsets (INFO replication: {}). Reads go to the master for"
              + " {} s after each write. Grant +info to the Redis user",
          client,
          why,
          UNPROVEN_NANOS / 1_000_000_000);
    }
  }

  void byReplica(NodeAddress node, String why) {
    replicas.put(node, clock.nanos());
    if (isWarningDue()) {
      log.warn(
          "[{}] cannot read the replication offset of {} (INFO replication: {}). Reads go to other"
              + " nodes for {} s after each write. Grant +info to the Redis user",
          client,
          node,
          why,
          UNPROVEN_NANOS / 1_000_000_000);
    }
  }

  private boolean isWarningDue() {
    lock.lock();
    try {
      return warnings.due(clock.millis());
    } finally {
      lock.unlock();
    }
  }

  boolean isByMaster() {
    if (master && clock.nanos() - masterAt > LAST_NANOS) {
      master = false;
    }
    return master;
  }

  /** Whether nothing but time proves what this replica has. */
  boolean concern(NodeAddress replica) {
    if (isByMaster()) {
      return true;
    }
    Long since = replicas.get(replica);
    if (since != null && clock.nanos() - since > LAST_NANOS) {
      replicas.remove(replica, since);
      return false;
    }
    return since != null;
  }
}
