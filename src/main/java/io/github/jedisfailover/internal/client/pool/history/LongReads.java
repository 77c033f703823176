package io.github.jedisfailover.internal.client.pool.history;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.connection.NodeEvidence;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * The reads in flight at one replica that wait for their socket timeout, although another node
 * could serve them. Each counts until its connection returns to the pool. Thread-safe.
 */
@NullMarked
public final class LongReads {
  /** A slower read shows nothing about the round-trip time. */
  private static final long LONGEST_ROUND_TRIP_NANOS = 200_000_000;

  /** Holds the start of the read on each connection. */
  private final Map<NodeConnection, Long> connections = new ConcurrentHashMap<>();

  private final NodeEvidence evidence;
  private final MonotonicClock clock;

  public LongReads(NodeEvidence evidence, MonotonicClock clock) {
    this.evidence = evidence;
    this.clock = clock;
  }

  /**
   * Has the replica probed if it stays silent. A read cannot explain a silence that preceded it.
   */
  public void begin(NodeConnection connection) {
    if (!evidence.isUnresponsive()) {
      long now = clock.nanos();
      connections.put(connection, now);
      evidence.expectReply(now);
    }
  }

  public void returned(NodeConnection connection) {
    Long start = connections.remove(connection);
    if (start != null) {
      long nanos = clock.nanos() - start;
      if (!connection.isBroken() && nanos < LONGEST_ROUND_TRIP_NANOS) {
        evidence.measured(nanos);
      }
    }
  }

  public boolean areInFlight() {
    return !connections.isEmpty();
  }

  /** Closes their connections. The map's lock keeps each from reaching another borrower first. */
  public void abort() {
    for (NodeConnection connection : connections.keySet()) {
      connections.computeIfPresent(
          connection,
          (waiting, any) -> {
            waiting.cut();
            return null;
          });
    }
  }
}
