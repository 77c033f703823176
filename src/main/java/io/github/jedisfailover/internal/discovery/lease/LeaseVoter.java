package io.github.jedisfailover.internal.discovery.lease;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Queries one monitor for the lease. Only {@link #close()} may be called by a second thread. */
@NullMarked
public interface LeaseVoter extends AutoCloseable {
  /**
   * Returns the monitor's current status.
   *
   * @param master the master for whose failover the last vote is queried
   * @return empty if the monitor does not know the group or rejects a query
   * @throws redis.clients.jedis.exceptions.JedisException if the monitor does not respond
   */
  Optional<VoterStatus> ask(NodeAddress master);

  /**
   * Requests the default {@code copies}. Call it only if the monitor's status accepts that.
   *
   * @throws redis.clients.jedis.exceptions.JedisException if the monitor does not respond
   */
  void requestCopies();

  /** Closes the connection. The next query opens a new one. */
  void release();

  /** Aborts a query that is in flight, and makes all later ones fail. Thread-safe. */
  @Override
  void close();
}
