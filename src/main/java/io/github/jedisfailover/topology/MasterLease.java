package io.github.jedisfailover.topology;

/**
 * For how long it is certain that nobody has appointed another master. A failover begins with a
 * quorum of voters that call the master down; as long as enough others have said lately that they
 * cannot yet, there is none. Whoever is cut off together with the old master hears no more of them,
 * and the lease ends before that master is replaced. Thread-safe.
 *
 * <p>It belongs to the master of the newest snapshot: there is none while a client changes over, so
 * a write is known to have gone to the only master if the lease stands <em>after</em> its reply,
 * and the snapshot's master is still the one that it was sent to.
 *
 * <p>What is assumed: clocks run at the same speed on all machines. Nobody refuses connections to a
 * server that lives but the server itself: voters may call a master down at once when its process
 * is gone, and a firewall that rejects packets instead of dropping them, on the way from the voters
 * and from all replicas, would look like that. And people do not replace the master by force:
 * {@code SENTINEL FAILOVER} at a Redis Sentinel asks nobody. A Redis Sentinel also goes on with a
 * failover whose quorum sees the master again: a lease may outlast its promotion by {@code
 * downAfter}.
 */
public interface MasterLease {
  /** Nobody can tell. */
  MasterLease NONE = () -> Long.MIN_VALUE;

  /**
   * What is left of it. Quick and without I/O: it is asked for each write. The first question has
   * the voters asked from then on, so there is a lease a moment later; a minute after the last one
   * they are left in peace again.
   *
   * @return nanoseconds, 0 or less if it has ended; {@link Long#MIN_VALUE} if this source can give
   *     none at all
   */
  long leftNanos();

  /**
   * Whether {@code replicated} writes need the lease too. If every voter waits until it has
   * detached enough replicas before it promotes one, an acknowledgement of all replicas does
   * instead.
   *
   * @return {@code true} unless that is known
   */
  default boolean isNeededForReplicatedWrites() {
    return true;
  }
}
