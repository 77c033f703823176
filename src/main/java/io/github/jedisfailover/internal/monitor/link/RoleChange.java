package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.base.connection.Connections;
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
 * A new role for a node, and what belongs to it as far as the node obeys: in a transaction, as
 * Sentinel's, so that no client comes in between. A server that does not know one of the commands,
 * or forbids it, drops all of them, and gets them one by one.
 */
@NullMarked
final class RoleChange {
  /** A restart must not bring the old role back. */
  static final List<Order> KEPT = List.of(new Order(Command.CONFIG, "REWRITE"));

  /** None may go on with the old role. */
  static final List<Order> WITHOUT_CLIENTS =
      List.of(
          new Order(Command.CLIENT, "KILL", "TYPE", "normal"),
          new Order(Command.CLIENT, "KILL", "TYPE", "pubsub"));

  private final Function<Command, ProtocolCommand> called;
  private final Connection connection;
  private final List<String> refused = new ArrayList<>();
  private Optional<Refusal> forGood = Optional.empty();

  /** One command with its arguments. */
  record Order(Command command, List<String> words) {
    Order(Command command, String... words) {
      this(command, List.of(words));
    }

    String[] arguments() {
      return words.toArray(String[]::new);
    }

    @Override
    public String toString() {
      return command + " " + String.join(" ", words);
    }
  }

  /**
   * @param called the command as the node calls it
   */
  RoleChange(Function<Command, ProtocolCommand> called, Connection connection) {
    this.called = called;
    this.connection = connection;
  }

  /**
   * By the old name first, which all versions know and users made for Sentinels may say.
   *
   * @param host of the new master, with its port; {@code NO ONE} to make the node one
   * @param rest what belongs to it, if the node takes the role
   * @return whether it did
   */
  boolean to(String host, String port, List<Order> rest) {
    Order role = new Order(Command.SLAVEOF, host, port);
    if (!rest.isEmpty() && MultiSupport.mayEnd(called, connection)) {
      Optional<Boolean> taken = atOnce(role, rest);
      if (taken.isPresent()) {
        return taken.get();
      }
    }
    return oneByOne(role, rest);
  }

  /** Empty if the node has dropped all of it. */
  private Optional<Boolean> atOnce(Order role, List<Order> rest) {
    List<Order> all = new ArrayList<>();
    all.add(role);
    all.addAll(rest);
    connection.sendCommand(called.apply(Command.MULTI));
    all.forEach(o -> connection.sendCommand(called.apply(o.command()), o.arguments()));
    connection.sendCommand(called.apply(Command.EXEC));
    List<Object> replies = connection.getMany(all.size() + 2);
    if (!(replies.get(replies.size() - 1) instanceof List<?> results)) {
      return Optional.empty();
    }
    for (int i = 0; i < results.size(); i++) {
      if (results.get(i) instanceof JedisDataException no) {
        refused.add(all.get(i) + ": " + no.getMessage());
      }
    }
    return Optional.of(!(results.get(0) instanceof Exception));
  }

  private boolean oneByOne(Order role, List<Order> rest) {
    Optional<JedisDataException> no = order(role);
    if (no.flatMap(CommandRejections::of).isPresent()) {
      refused.clear();
      no = order(new Order(Command.REPLICAOF, role.arguments()));
    }
    forGood = no.flatMap(CommandRejections::of);
    if (no.isEmpty()) {
      rest.forEach(this::order);
    }
    return no.isEmpty();
  }

  /** Why it would not take any role; empty if it did, or may the next time. */
  Optional<Refusal> forGood() {
    return forGood;
  }

  void keep() {
    KEPT.forEach(this::order);
  }

  void dismissClients() {
    WITHOUT_CLIENTS.forEach(this::order);
  }

  void resumeWrites() {
    order(new Order(Command.CLIENT, "UNPAUSE"));
  }

  private Optional<JedisDataException> order(Order order) {
    try {
      Connections.ask(connection, called.apply(order.command()), order.arguments());
      return Optional.empty();
    } catch (JedisDataException e) {
      refused.add(order + ": " + e.getMessage());
      return Optional.of(e);
    }
  }

  /** What the node did not do, in its own words; empty if it did all. */
  String refused() {
    return String.join("; ", refused);
  }
}
