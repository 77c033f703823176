package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.internal.client.execution.consistency.WaitDecision;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.LeaseFailedException;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import java.net.SocketTimeoutException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Ends an attempt before its command is sent, if the node does not respond. */
@NullMarked
final class NodeChecks {
  private static final CommandArguments PING = new CommandArguments(Protocol.Command.PING);

  private NodeChecks() {}

  /**
   * Lets a call that fails fast wait at a full pool only until the node is down. The calls that
   * hold the connections keep them until their socket timeout.
   */
  static WaitDecision untilDown(NodePool pool) {
    return new WaitDecision(
        () -> {
          pool.probe().expectReply();
          return !pool.probe().isDown();
        });
  }

  /** Reports a call that has left the queue as a timeout of the node, and not as a full pool. */
  static LeaseFailedException explain(
      LeaseFailedException failure, NodePool pool, @Nullable WaitDecision queued) {
    if (queued == null || !failure.leftQueue() || queued.getAsBoolean()) {
      return failure;
    }
    return new LeaseFailedException(
        LeaseFailedException.Reason.CONNECT,
        failure.getMessage(),
        new SocketTimeoutException("Node " + pool.address() + " does not respond"));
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
