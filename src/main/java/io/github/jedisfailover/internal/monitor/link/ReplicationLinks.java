package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * A node's replication connections, as {@code CLIENT LIST} shows them. That permission is optional,
 * because DNS and {@code repl-timeout} have the same effects later.
 *
 * @param client the node's name for the command {@code CLIENT}
 */
@NullMarked
record ReplicationLinks(Connection connection, ProtocolCommand client) {
  private static final Pattern PEER = Pattern.compile(" addr=(\\S+)");

  Optional<NodeAddress> master() {
    return peers("master").stream().findFirst();
  }

  /**
   * A connection does not show the replica's own port, so it must be the only one from that host.
   */
  void closeReplica(NodeAddress replica) {
    List<NodeAddress> peers =
        peers("slave").stream().filter(peer -> peer.host().equals(replica.host())).toList();
    if (peers.size() == 1) {
      Connections.ask(connection, client, "KILL", "ADDR", peers.get(0).toString());
    }
  }

  private List<NodeAddress> peers(String type) {
    try {
      return PEER.matcher(Connections.ask(connection, client, "LIST", "TYPE", type))
          .results()
          .map(peer -> NodeAddress.parse(peer.group(1)))
          .toList();
    } catch (JedisDataException | IllegalArgumentException e) {
      return List.of();
    }
  }
}
