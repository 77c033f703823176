package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.LeaseFailedException;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.routing.ReadCost;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Limits how long a read waits for a replica while another node could serve it, whatever the socket
 * timeout is. Giving up proves nothing about the replica, which is probed afterwards.
 */
@NullMarked
final class ReplicaPatience {
  private static final int MILLIS = 200;

  /**
   * The limit for a read of variable cost, and for any read until a round trip has been measured.
   */
  private static final int LONGER_MILLIS = 350;

  private static final int MAX_DOUBLINGS = 10;

  /** A replica that has sent nothing for this long must answer a PING before an expensive read. */
  private static final long QUIET_NANOS = 100_000_000;

  private static final CommandArguments PING = new CommandArguments(Protocol.Command.PING);

  private ReplicaPatience() {}

  /**
   * Returns the limit for each reply, or 0 for the socket timeout.
   *
   * @param misses how often this call has given up on this replica, which may only be slow
   */
  static int millis(CallContext context, Lane lane, ReadCost cost, int misses) {
    if (!lane.isReplica()) {
      return 0;
    }
    int millis =
        lane.pool()
                .evidence()
                .plusRoundTrip(cost == ReadCost.VARIABLE ? LONGER_MILLIS : MILLIS, LONGER_MILLIS)
            << Math.min(misses, MAX_DOUBLINGS);
    int socketTimeout = context.config().clientConfig().getSocketTimeoutMillis();
    return socketTimeout == 0 || millis < socketTimeout ? millis : 0;
  }

  /** Returns whether the limit also applies to the read's own reply. */
  static boolean limitsReply(ReadCost cost) {
    return cost == ReadCost.QUICK || cost == ReadCost.VARIABLE;
  }

  static boolean isQuiet(Lane lane, long now) {
    return lane.isReplica() && now - lane.pool().evidence().heardAt() > QUIET_NANOS;
  }

  /**
   * Checks the replica before a read that will wait for the whole socket timeout.
   *
   * @throws LeaseFailedException if it does not reply. The connection is then returned.
   */
  static void ping(NodeConnection connection, int millis) {
    boolean answered = false;
    try {
      connection.ask(PING);
      connection.questions().replyWithin(millis);
      answered = true;
    } catch (JedisConnectionException e) {
      NodePool.lenderOf(connection).distrustConnectionsAsOldAs(connection);
      throw new LeaseFailedException(
          LeaseFailedException.Reason.CONNECT, "The PING before a read got no reply", e);
    } finally {
      if (!answered) {
        connection.setBroken();
        connection.close();
      }
    }
  }
}
