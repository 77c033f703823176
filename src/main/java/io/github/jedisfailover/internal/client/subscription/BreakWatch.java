package io.github.jedisfailover.internal.client.subscription;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Detects that the connection of a subscription has broken without a failover or a restart. Only
 * the next connection shows that. Not thread-safe.
 */
@NullMarked
final class BreakWatch {
  private final boolean enabled;
  private @Nullable Server server; // Null if the user may not run INFO.
  private @Nullable JedisConnectionException cause; // Null unless the latest connection broke.
  private @Nullable JedisConnectionException unexplained;

  /**
   * @param pool a change of the node's role replaces it
   * @param master empty for a master. It shows a change of roles before the topology does
   */
  private record Server(NodePool pool, String runId, Optional<NodeAddress> master) {}

  BreakWatch(boolean enabled) {
    this.enabled = enabled;
  }

  void broke(JedisConnectionException failure) {
    cause = failure;
  }

  /** Identifies the server of a connection that has not subscribed yet. */
  void connected(NodePool pool, Connection connection) {
    Server next = enabled ? identify(pool, connection) : null;
    if (cause != null && next != null && next.equals(server)) {
      String text =
          "The connection of the subscription to %s broke, so messages may have been lost. Subscribe again, or let the listener implement GapListener"
              .formatted(pool.address());
      unexplained = new JedisConnectionException(text, cause);
    }
    server = next;
    cause = null;
  }

  private static @Nullable Server identify(NodePool pool, Connection connection) {
    try {
      NodeInfo info = NodeInfo.parse(Connections.ask(connection, Command.INFO));
      return new Server(pool, info.runId(), info.masterAddress());
    } catch (JedisDataException e) {
      if (FailureClassifier.isRefusal(e.getMessage())) {
        throw e;
      }
      return null;
    }
  }

  boolean isUnexplained() {
    return unexplained != null;
  }

  void throwIfUnexplained() {
    if (unexplained != null) {
      throw unexplained;
    }
  }
}
