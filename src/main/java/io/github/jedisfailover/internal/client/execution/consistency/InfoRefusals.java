package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.WarnPace;
import io.github.jedisfailover.internal.base.text.CommandAdvice;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.probe.ReplicationInfo;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Tracks the nodes that refuse to report their replication offset, usually because the user lacks
 * the permission for {@code INFO}. A fixed delay then replaces the offset check: for one replica if
 * that replica refuses, and for all if the master does. Thread-safe.
 */
@NullMarked
public final class InfoRefusals {
  /** This long after a write, a replica may serve reads without an offset check. */
  static final long UNPROVEN_NANOS = 2_000_000_000L;

  /** A refusal expires after this time, because an operator may grant the permission. */
  private static final long EXPIRY_NANOS = 60_000_000_000L;

  private static final Log log = Log.of(InfoRefusals.class);

  private final MonotonicClock clock;
  private final String client;
  private final WarnPace warnings = new WarnPace();
  private final Map<NodeAddress, Long> replicas = new ConcurrentHashMap<>();
  private volatile boolean masterRefused;
  private volatile long masterRefusedAt;

  public InfoRefusals(MonotonicClock clock, String client) {
    this.clock = clock;
    this.client = client;
  }

  /** Parses a reply to {@code INFO replication}, and records a refusal unless it is temporary. */
  Optional<Progress> read(Lane lane, @Nullable Object reply) {
    Optional<Progress> progress = ReplicationInfo.read(reply);
    String reason =
        reply instanceof JedisDataException error
            ? String.valueOf(error.getMessage())
            : "no offset";
    if (progress.isEmpty() && !FailureClassifier.isRefusal(reason)) {
      if (lane.isReplica()) {
        byReplica(lane.pool().address(), reason);
      } else {
        byMaster(reason);
      }
    }
    return progress;
  }

  void byMaster(String reason) {
    masterRefusedAt = clock.nanos();
    masterRefused = true;
    if (warnings.due(clock.millis())) {
      log.warn(
          "[{}] cannot read replication offsets (INFO replication: {}). Reads go to the master for"
              + " {} s after each write. {}",
          client,
          reason,
          UNPROVEN_NANOS / 1_000_000_000,
          CommandAdvice.forError(reason, "Grant +info to the Redis user"));
    }
  }

  void byReplica(NodeAddress node, String reason) {
    replicas.put(node, clock.nanos());
    if (warnings.due(clock.millis())) {
      log.warn(
          "[{}] cannot read the replication offset of {} (INFO replication: {}). Reads go to other"
              + " nodes for {} s after each write. {}",
          client,
          node,
          reason,
          UNPROVEN_NANOS / 1_000_000_000,
          CommandAdvice.forError(reason, "Grant +info to the Redis user"));
    }
  }

  boolean isByMaster() {
    if (masterRefused && clock.nanos() - masterRefusedAt > EXPIRY_NANOS) {
      masterRefused = false;
    }
    return masterRefused;
  }

  /** Returns whether the fixed delay replaces the offset check for this replica. */
  boolean concern(NodeAddress replica) {
    if (isByMaster()) {
      return true;
    }
    Long since = replicas.get(replica);
    if (since != null && clock.nanos() - since > EXPIRY_NANOS) {
      replicas.remove(replica, since);
      return false;
    }
    return since != null;
  }
}
