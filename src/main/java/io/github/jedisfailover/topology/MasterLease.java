package io.github.jedisfailover.topology;

import org.jspecify.annotations.NullMarked;

/**
 * The time for which it is certain that no other master has been promoted. Clients use the lease to
 * fence writes against split brain. Implementations are thread-safe.
 *
 * <p>A failover starts only when a quorum of monitors marks the master as down. The lease is valid
 * while enough monitors have recently reported that they cannot do so yet. A client that is
 * partitioned together with the old master no longer receives these reports, so its lease expires
 * before that master is replaced.
 *
 * <p>The lease applies to the master of the latest snapshot, and there is no lease while the client
 * switches masters. A write is known to have reached the only master if the lease is valid
 * <em>after</em> the reply and the snapshot still names the master that received the write.
 *
 * <p>The lease relies on these assumptions:
 *
 * <ul>
 *   <li>Clocks run at the same rate on all machines.
 *   <li>Nothing refuses connections on behalf of a running server. Monitors may mark a master as
 *       down at once when its process has exited. A firewall that rejects packets from the monitors
 *       and from all replicas, instead of dropping them, has the same effect.
 *   <li>No operator forces a failover. {@code SENTINEL FAILOVER} on a Redis Sentinel needs no
 *       agreement of the other Sentinels.
 * </ul>
 *
 * <p>A Redis Sentinel also continues a failover after its quorum can reach the master again. With
 * Redis Sentinels, a lease can therefore outlast a promotion by {@code downAfter}.
 */
@NullMarked
public interface MasterLease {
  /** The lease of a topology source that cannot provide one. */
  MasterLease NONE = () -> Long.MIN_VALUE;

  /**
   * Returns the remaining time of the lease. It is called for each write, so it must be fast and
   * must not do I/O. The first call starts polling the monitors, and a lease is available shortly
   * afterwards. Polling stops one minute after the last call.
   *
   * @return nanoseconds; 0 or less if the lease has expired, and {@link Long#MIN_VALUE} if this
   *     source cannot provide a lease
   */
  long leftNanos();
}
