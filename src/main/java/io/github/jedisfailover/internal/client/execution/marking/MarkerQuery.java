package io.github.jedisfailover.internal.client.execution.marking;

import io.github.jedisfailover.internal.client.execution.durability.MasterQuery;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.connection.ServerIdentity.Instance;
import io.github.jedisfailover.internal.client.pool.marker.Marker;
import io.github.jedisfailover.topology.NodeAddress;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;

/** Queries a master for the marker of an unanswered write. */
@NullMarked
public final class MarkerQuery {
  private MarkerQuery() {}

  /**
   * Returns whether the server lacks the write for good. It must just have reported on this
   * connection that it is a master.
   *
   * @throws LeaseFailedException if the server cannot reply now
   */
  public static boolean isAbsent(Marker marker, NodeAddress node, NodeConnection connection) {
    Instance instance = connection.server().instance();
    if (instance == null) {
      instance =
          connection
              .server()
              .identify(
                  MarkerKeys.infoIn(MasterQuery.reply(node, connection, MarkerKeys.IDENTITY)));
    }
    CommandArguments query =
        new CommandArguments(Protocol.Command.PEXPIRETIME).add(marker.key().name());
    return MasterQuery.reply(node, connection, query) instanceof Long expiry
        && marker.isAbsentAt(instance.runId(), expiry);
  }
}
