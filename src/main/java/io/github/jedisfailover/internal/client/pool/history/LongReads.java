package io.github.jedisfailover.internal.client.pool.history;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.connection.NodeEvidence;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * The reads in flight at one replica that wait for their socket timeout, although another node
 * could serve them. One on a borrowed connection counts until that returns to the pool.
 * Thread-safe.
 */
@NullMarked
public final class LongReads {
  /** A slower read shows nothing about the round-trip time. */
  private static final long LONGEST_ROUND_TRIP_NANOS = 200_000_000;

  /** Replication continues between shorter reads, so that no monitor reports a stall. */
  private static final long SLOW_NANOS = 3_000_000_000L;

  /** The report of a stall, and of its end, reaches every client within this time. */
  private static final long REPORT_NANOS = 10_000_000_000L;

  private record Read(NodeConnection connection, long start) {}

  /** The key is a borrowed connection, or a call on a shared one. */
  private final Map<Object, Read> reads = new ConcurrentHashMap<>();

  private final NodeEvidence evidence;
  private final MonotonicClock clock;
  private volatile long slowEndedAt;
  private volatile boolean stalled;

  public LongReads(NodeEvidence evidence, MonotonicClock clock) {
    this.evidence = evidence;
    this.clock = clock;
    slowEndedAt = clock.nanos() - REPORT_NANOS;
  }

  /**
   * Has the replica probed if it stays silent. A read cannot explain a silence that preceded it.
   */
  public void begin(Object key, NodeConnection connection) {
    if (!evidence.isUnresponsive()) {
      long now = clock.nanos();
      reads.put(key, new Read(connection, now));
      evidence.expectReply(now);
    }
  }

  /**
   * Ends the read that began with this key, if there is one.
   *
   * @param sent whether its time may count as a round trip
   */
  public void end(Object key, boolean sent) {
    Read read = reads.remove(key);
    if (read == null) {
      return;
    }
    long now = clock.nanos();
    long nanos = now - read.start;
    boolean broken = read.connection.isBroken();
    if (nanos >= (broken ? LONGEST_ROUND_TRIP_NANOS : SLOW_NANOS)) {
      slowEndedAt = now; // After a timeout, the read may still run.
    } else if (sent && !broken && nanos < LONGEST_ROUND_TRIP_NANOS) {
      evidence.measured(nanos);
    }
  }

  /** Records whether the monitors report the replica as stalled. */
  public void stalled(boolean reported) {
    stalled = reported;
  }

  /** Whether the replica counts as stalled, and a slow read of this client may be the cause. */
  public boolean explainStall() {
    if (!stalled) {
      return false;
    }
    long now = clock.nanos();
    return evidence.hasAbandonedRead()
        || reads.values().stream().anyMatch(read -> now - read.start >= SLOW_NANOS)
        || now - slowEndedAt < REPORT_NANOS;
  }

  public boolean areInFlight() {
    return !reads.isEmpty();
  }

  /** Closes their connections. The map's lock keeps each from reaching another borrower first. */
  public void abort() {
    for (Object key : reads.keySet()) {
      reads.computeIfPresent(
          key,
          (any, read) -> {
            read.connection.cut();
            return null;
          });
    }
  }
}
