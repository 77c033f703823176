package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.pool.connection.LeaseFailedException;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.probe.ReplicationInfo;
import io.github.jedisfailover.internal.client.routing.retry.ReplyEffect;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/** Queries a master's replication state on the connection that will then carry a retry. */
@NullMarked
public final class MasterQuery {
  private MasterQuery() {}

  /**
   * Returns the state, which is empty if the user may not run {@code INFO}.
   *
   * @throws LeaseFailedException if the node does not reply as a master
   */
  public static Optional<Progress> beforeRetry(NodeAddress node, NodeConnection connection) {
    Optional<Progress> state =
        ReplicationInfo.read(reply(node, connection, ReplicationInfo.QUESTION));
    if (state.isPresent() && state.get().kind() != Progress.Kind.MASTER) {
      throw notSent(node + " is no longer the master", null);
    }
    return state;
  }

  /**
   * Returns the reply to a check, which is an exception for a permanent error.
   *
   * @throws LeaseFailedException if the node cannot reply now
   */
  public static Object reply(NodeAddress node, NodeConnection connection, CommandArguments query) {
    Object reply;
    try {
      connection.timeouts().beginCheck();
      connection.ask(query);
      reply = connection.questions().replyWithin(0);
    } catch (JedisConnectionException e) {
      throw notSent(node + " did not reply to the check before a retry", e);
    } finally {
      connection.timeouts().endCheck();
    }
    if (reply instanceof JedisDataException error && ReplyEffect.isRefusal(error.getMessage())) {
      throw notSent(node + " refused the check before a retry", error);
    }
    return reply;
  }

  private static LeaseFailedException notSent(String text, @Nullable RuntimeException cause) {
    return new LeaseFailedException(LeaseFailedException.Reason.CONNECT, text, cause);
  }
}
