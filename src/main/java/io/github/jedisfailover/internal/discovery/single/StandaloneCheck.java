package io.github.jedisfailover.internal.discovery.single;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.InstanceFields;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Checks that a server belongs to no group, as far as the application's user may see that. A denied
 * command is not sent again, because each denial appears in the server's ACL log. Thread-safe.
 */
@NullMarked
final class StandaloneCheck {
  static final String LIST_ALL =
      "List all nodes of the group in 'nodes'. If a managed service handles failover, use 'staticNodes' instead of 'election'";

  private static final Set<ServerError> TRANSIENT =
      Set.of(ServerError.NOAUTH, ServerError.BUSY, ServerError.LOADING);

  private final Set<Command> denied = ConcurrentHashMap.newKeySet();

  /**
   * The result of one check.
   *
   * @param runId empty if the server does not reveal it
   * @param objection why the server must not be used, and the next step; empty if it may be used
   */
  record Result(String runId, boolean loading, String objection) {
    static final Result UNKNOWN = new Result("", false, "");
  }

  /**
   * Runs the check in RESP2 or RESP3.
   *
   * @throws JedisDataException if the server is busy or requires authentication
   */
  Result run(Connection connection) {
    NodeInfo info =
        query(connection, Command.INFO)
            .map(Connections::text)
            .map(NodeInfo::parse)
            .orElse(NodeInfo.NONE);
    return new Result(info.runId(), info.loading(), objection(connection, info));
  }

  private String objection(Connection connection, NodeInfo info) {
    if (Connections.isMonitor(info)) {
      return "it is " + Connections.NOT_A_NODE + ". List the Redis servers in 'nodes'";
    }
    if (Connections.mode(info).equals("cluster")) {
      return "it is a Redis Cluster node, which is not supported. Use a standalone server";
    }
    if (info.replica() || !info.master() && isReplicaByHello(connection)) {
      return "it is a replica"
          + info.masterAddress().map(m -> " of " + m).orElse("")
          + ". "
          + LIST_ALL;
    }
    // A backup with redis-cli --rdb announces no port, so it is not in this list.
    List<NodeAddress> replicas = info.replicas().stream().map(NodeInfo.Replica::address).toList();
    if (!replicas.isEmpty()) {
      return "it has the replicas " + replicas + ". " + LIST_ALL;
    }
    String setting =
        query(connection, Command.CONFIG, "GET", Register.SETTING)
            .map(reply -> field(reply, Register.SETTING))
            .orElse("");
    return Register.parse(setting).kind() == Register.Kind.BLANK
        ? ""
        : "it holds the election state of a group. List all nodes of the group in 'nodes'. If the server has left the group, remove the word that begins with 'jedis-failover:' from its setting '"
            + Register.SETTING
            + "'";
  }

  /** {@code HELLO} needs no permission. It is always sent, because any reply is a sign of life. */
  private static boolean isReplicaByHello(Connection connection) {
    try {
      return field(Connections.reply(connection, Command.HELLO), "role").equals("replica");
    } catch (JedisDataException e) {
      return false;
    }
  }

  private Optional<Object> query(Connection connection, Command command, String... arguments) {
    try {
      return denied.contains(command)
          ? Optional.empty()
          : Optional.ofNullable(Connections.reply(connection, command, arguments));
    } catch (JedisDataException e) {
      if (TRANSIENT.contains(ServerError.of(e))) {
        throw e;
      }
      denied.add(command);
      return Optional.empty();
    }
  }

  private static String field(Object reply, String name) {
    for (Object item : reply instanceof List<?> items ? items : List.of()) {
      if (item instanceof Map.Entry<?, ?> pair && Connections.text(pair.getKey()).equals(name)) {
        return Connections.text(pair.getValue());
      }
    }
    return new InstanceFields(reply).get(name, "");
  }
}
