package io.github.jedisfailover.internal.discovery.single;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.InstanceFields;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.base.text.SentinelAsNode;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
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
 * Checks that a server cannot be failed over, as far as the application's user may see that. A
 * denied command is not sent again, because each denial appears in the server's ACL log.
 * Thread-safe.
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
   * @param replicas omits a backup with {@code redis-cli --rdb}, which announces no port
   */
  record Result(String runId, boolean loading, String objection, List<NodeAddress> replicas) {
    static final Result UNKNOWN = new Result("", false, "", List.of());
  }

  /**
   * Runs the check in RESP2 or RESP3.
   *
   * @param starting whether the client has not accepted a server yet
   * @throws JedisDataException if the server is busy or requires authentication
   */
  Result run(Connection connection, boolean starting) {
    NodeInfo info =
        query(connection, Command.INFO)
            .map(Connections::text)
            .map(NodeInfo::parse)
            .orElse(NodeInfo.NONE);
    List<NodeAddress> replicas =
        info.replicas().stream().map(NodeInfo.Replica::address).sorted().toList();
    String objection = objection(connection, info);
    if (objection.isEmpty() && !replicas.isEmpty()) {
      objection = objectionToReplicas(connection, replicas, starting);
    }
    return new Result(info.runId(), info.loading(), objection, replicas);
  }

  /** Backups and migrations attach replicas too, so only a monitor makes them a group. */
  private String objectionToReplicas(
      Connection connection, List<NodeAddress> replicas, boolean starting) {
    String[] arguments = ElectionChannels.COUNT_SUBSCRIBERS.stream().skip(1).toArray(String[]::new);
    Optional<Object> counts = query(connection, Command.PUBSUB, arguments);
    String found = "it has the replicas " + replicas;
    if (counts.isEmpty()) {
      return starting
          ? found
              + " and denies PUBSUB NUMSUB, which would show its monitors. "
              + LIST_ALL
              + ". If the replicas serve a backup or a migration, enable the command, grant +pubsub|numsub to the Redis user and restart the client"
          : "";
    }
    return ElectionChannels.showsManager(counts.get())
            || ElectionChannels.participants(counts.get()) > 0
        ? found + " and monitors that may promote one. " + LIST_ALL
        : "";
  }

  private String objection(Connection connection, NodeInfo info) {
    if (info.sentinel()) {
      return "it " + SentinelAsNode.PROBLEM;
    }
    if (info.mode().equals("cluster")) {
      return "it is a Redis Cluster node, which is not supported. Use a standalone server";
    }
    if (info.replica() || !info.master() && isReplicaByHello(connection)) {
      return "it is a replica"
          + info.masterAddress().map(m -> " of " + m).orElse("")
          + ". "
          + LIST_ALL;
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
