package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.monitor.core.message.RequiredCommand.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Changes the role of a node, and sends the accompanying commands that the node accepts. As in
 * Sentinel, they run in one transaction, so that no client command comes in between. If the server
 * discards the transaction because a command is unknown or forbidden, they are sent one by one.
 *
 * <p>A successful promotion runs no lambda, because linking one would delay the first failover.
 */
@NullMarked
final class RoleChange {
  /** Saves the new role, so that a restart does not restore the old one. */
  static final List<Order> KEPT = List.of(new Order(Command.CONFIG, "REWRITE"));

  /** Disconnects the clients, so that none continues to rely on the old role. */
  static final List<Order> WITHOUT_CLIENTS =
      List.of(
          new Order(Command.CLIENT, "KILL", "TYPE", "normal"),
          new Order(Command.CLIENT, "KILL", "TYPE", "pubsub"));

  private static final int MIN_FREE_CONNECTIONS = 10;

  private final Function<Command, ProtocolCommand> renamed;
  private final Connection connection;
  private final List<String> refused = new ArrayList<>();
  private Optional<Refusal> permanentRejection = Optional.empty();

  /** One command with its arguments. */
  record Order(Command command, List<String> words) {
    Order(Command command, String... words) {
      this(command, List.of(words));
    }

    String[] arguments() {
      return words.toArray(new String[0]);
    }

    @Override
    public String toString() {
      return command + " " + String.join(" ", words);
    }
  }

  /**
   * @param renamed maps a command to its name on the node
   */
  RoleChange(Function<Command, ProtocolCommand> renamed, Connection connection) {
    this.renamed = renamed;
    this.connection = connection;
  }

  /**
   * Tries {@code SLAVEOF} before {@code REPLICAOF}, because all versions know it and ACL users for
   * Sentinel may run it.
   *
   * @param host the host of the new master; {@code NO}, with the port {@code ONE}, promotes the
   *     node
   * @param followUps the commands to run if the node accepts the role
   * @return whether the node accepted the role
   */
  boolean to(String host, String port, List<Order> followUps) {
    Order role = new Order(Command.SLAVEOF, host, port);
    if (!followUps.isEmpty() && MultiSupport.mayEnd(renamed, connection)) {
      Optional<Boolean> accepted = inTransaction(role, followUps);
      if (accepted.isPresent()) {
        return accepted.get();
      }
    }
    return oneByOne(role, followUps);
  }

  /** Returns whether the node accepted the role; empty if it discarded the transaction. */
  private Optional<Boolean> inTransaction(Order role, List<Order> followUps) {
    List<Order> all = new ArrayList<>();
    all.add(role);
    all.addAll(followUps);
    connection.sendCommand(renamed.apply(Command.MULTI));
    all.forEach(o -> connection.sendCommand(renamed.apply(o.command()), o.arguments()));
    connection.sendCommand(renamed.apply(Command.EXEC));
    List<Object> replies = connection.getMany(all.size() + 2);
    if (!(replies.get(replies.size() - 1) instanceof List<?> results)) {
      return Optional.empty();
    }
    for (int i = 0; i < results.size(); i++) {
      if (results.get(i) instanceof JedisDataException error) {
        refused.add(all.get(i) + ": " + error.getMessage());
      }
    }
    return Optional.of(!(results.get(0) instanceof Exception));
  }

  private boolean oneByOne(Order role, List<Order> followUps) {
    Optional<JedisDataException> error = order(role);
    if (error.isPresent() && CommandRejections.of(error.get()).isPresent()) {
      refused.clear();
      error = order(new Order(Command.REPLICAOF, role.arguments()));
    }
    if (error.isPresent()) {
      permanentRejection = CommandRejections.of(error.get());
      return false;
    }
    for (Order followUp : followUps) {
      order(followUp);
    }
    return true;
  }

  /**
   * Why the node rejects every role change; empty if it accepted this one or may accept the next.
   */
  Optional<Refusal> permanentRejection() {
    return permanentRejection;
  }

  void keep() {
    KEPT.forEach(this::order);
  }

  void dismissClients() {
    WITHOUT_CLIENTS.forEach(this::order);
  }

  /**
   * Disconnects the clients of a promoted node that is close to {@code maxclients}. Its replicas
   * need connections, and compete for them with the writers.
   */
  void makeRoom(NodeInfo promoted) {
    long limit = promoted.number("maxclients").orElse(Long.MAX_VALUE);
    long free = limit - promoted.number("connected_clients").orElse(0);
    if (free < Math.max(MIN_FREE_CONNECTIONS, limit / 10)) {
      dismissClients();
    }
  }

  void resumeWrites() {
    order(new Order(Command.CLIENT, "UNPAUSE"));
  }

  private Optional<JedisDataException> order(Order order) {
    try {
      Connections.ask(connection, renamed.apply(order.command()), order.arguments());
      return Optional.empty();
    } catch (JedisDataException e) {
      refused.add(order + ": " + e.getMessage());
      return Optional.of(e);
    }
  }

  /** The rejected commands with their error messages; empty if the node executed all of them. */
  String refused() {
    return String.join("; ", refused);
  }
}
