package io.github.jedisfailover.internal.program.cli.deployment;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.internal.monitor.election.register.FirstRewriteRule;
import io.github.jedisfailover.internal.monitor.election.register.Heartbeat;
import io.github.jedisfailover.internal.monitor.election.register.LeaderConnection;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.monitor.election.register.RewriteRule;
import io.github.jedisfailover.internal.monitor.wire.HelloCodec;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;

/** Reads one node's part of node election, and changes nothing. */
@NullMarked
final class ElectionQuestions {
  private static final int MAX_MESSAGES = 20;

  private final Connection connection;
  private final List<String> rejected = new ArrayList<>();

  /**
   * What one node has replied.
   *
   * @param report empty if the register cannot be read
   * @param leaderKnown whether the node would have shown a leader
   * @param leader the address of the active leader that has written the register
   * @param managed whether a Sentinel or voter subscribes there
   * @param fixedRole see {@link FirstRewriteRule#hasFixedRole}
   * @param rejected each rejected command with the error code
   */
  record Answer(
      NodeAddress node,
      Optional<NodeReport> report,
      boolean leaderKnown,
      Optional<String> leader,
      OptionalLong participants,
      boolean managed,
      boolean fixedRole,
      List<String> rejected) {
    static Answer rejected(NodeAddress node, String error) {
      return new Answer(
          node,
          Optional.empty(),
          false,
          Optional.empty(),
          OptionalLong.empty(),
          false,
          false,
          List.of(error));
    }
  }

  ElectionQuestions(Connection connection) {
    this.connection = connection;
  }

  Answer ask(NodeAddress node) {
    String info = Connections.ask(connection, Command.INFO);
    Optional<NodeReport> report =
        allowed(Command.CONFIG, "GET", Register.SETTING)
            .flatMap(reply -> NodeReport.of(node, info, Connections.texts(reply)))
            .map(this::withLocal);
    Optional<String> clients = report.flatMap(this::writer);
    List<String> counts =
        allowed(Command.PUBSUB, "NUMSUB", ElectionChannels.HEARTBEAT, HelloCodec.CHANNEL)
            .map(Connections::texts)
            .orElse(List.of());
    boolean counted = counts.size() == 4;
    return new Answer(
        node,
        report,
        clients.isPresent(),
        clients.flatMap(LeaderConnection::activeIn).map(LeaderConnection::address),
        counted ? OptionalLong.of(Long.parseLong(counts.get(1))) : OptionalLong.empty(),
        counted && Long.parseLong(counts.get(3)) > 0,
        report.filter(this::hasFixedRole).isPresent(),
        List.copyOf(rejected));
  }

  private boolean hasFixedRole(NodeReport node) {
    return RewriteRule.permission(node.register()) == RewriteRule.Permission.UNSTATED
        && FirstRewriteRule.hasFixedRole(
            node, Connections.ask(connection, Command.INFO, FirstRewriteRule.QUERY.get(1)));
  }

  /** Adds the server's own address, if the user may read it. */
  private NodeReport withLocal(NodeReport report) {
    try {
      Object id = Connections.reply(connection, Command.CLIENT, "ID");
      return report.withLocal(
          Connections.ask(connection, Command.CLIENT, "LIST", "ID", id.toString()), id);
    } catch (JedisDataException e) {
      return report;
    }
  }

  /** Lists the connection that has written the register, if it is still open. */
  private Optional<String> writer(NodeReport report) {
    return report.isValid()
        ? allowed(
                Command.CLIENT,
                "LIST",
                "ID",
                Long.toString(Math.max(1, report.register().clientId())))
            .map(Connections::text)
        : Optional.of("");
  }

  /**
   * Waits for a heartbeat of this group. A new leader's first ones lack the group's problems, so
   * they count only after {@link #MAX_MESSAGES}. Throws if the leader is silent for the
   * connection's read timeout.
   */
  Optional<Heartbeat> heartbeat(String groupId) {
    connection.sendCommand(Command.SUBSCRIBE, ElectionChannels.HEARTBEAT);
    Heartbeat last = null;
    for (int i = 0; i < MAX_MESSAGES && (last == null || last.provisional()); i++) {
      List<String> parts = Connections.texts(connection.getOne());
      if (parts.size() == 3) {
        last =
            Heartbeat.parse(parts.get(2))
                .filter(h -> h.record().groupId().equals(groupId))
                .orElse(last);
      }
    }
    return Optional.ofNullable(last);
  }

  private Optional<Object> allowed(Command command, String... arguments) {
    try {
      return Optional.ofNullable(Connections.reply(connection, command, arguments));
    } catch (JedisDataException e) {
      String cause =
          ServerError.of(e) == ServerError.UNKNOWN_COMMAND
              ? "unknown command"
              : Connections.reason(e).split(" ", 2)[0];
      rejected.add(command + " " + arguments[0] + ": " + cause);
      return Optional.empty();
    }
  }
}
