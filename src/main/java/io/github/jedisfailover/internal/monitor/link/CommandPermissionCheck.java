package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.monitor.core.message.RequiredCommand;
import io.github.jedisfailover.internal.monitor.core.message.RequiredCommand.Refusal;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.commands.ProtocolCommand;

/**
 * Determines which commands of a failover a node would reject, without executing any of them.
 *
 * <p>Redis checks the name and the ACL permissions of a command when it is queued in a transaction.
 * This transaction begins with an invalid command, so the server discards all of it. {@code COMMAND
 * INFO} would not show permissions, and {@code ACL DRYRUN} needs Redis 7 and a permission of its
 * own.
 */
@NullMarked
final class CommandPermissionCheck {
  /**
   * No server accepts this argument, so a command with it has no effect even outside a transaction.
   */
  private static final String INVALID = "?";

  private static final List<Probe> PROBES =
      List.of(
          new Probe(RequiredCommand.STATE, Command.INFO, "replication"),
          new Probe(RequiredCommand.ROLE, Command.SLAVEOF, INVALID, INVALID),
          new Probe(RequiredCommand.KEPT, Command.CONFIG, "REWRITE"),
          new Probe(RequiredCommand.CLIENTS, Command.CLIENT, "KILL", "TYPE", INVALID),
          new Probe(RequiredCommand.PAUSE, Command.CLIENT, "PAUSE", INVALID),
          new Probe(RequiredCommand.SCRIPTS, Command.SCRIPT, "KILL"));

  private final Function<Command, ProtocolCommand> renamed;

  /**
   * ACL users for Sentinel may not run DISCARD, and each rejection adds an entry to the ACL log.
   */
  private boolean mayDiscard = true;

  private record Probe(RequiredCommand required, Command command, List<String> arguments) {
    Probe(RequiredCommand required, Command command, String... arguments) {
      this(required, command, List.of(arguments));
    }

    boolean needsTransaction() {
      return required == RequiredCommand.KEPT || required == RequiredCommand.SCRIPTS;
    }
  }

  /**
   * @param renamed maps a command to its name on the node
   */
  CommandPermissionCheck(Function<Command, ProtocolCommand> renamed) {
    this.renamed = renamed;
  }

  /** Returns the rejected commands; empty if the node cannot check them now. */
  Optional<Map<RequiredCommand, Refusal>> ask(Connection connection) {
    boolean transaction = beginsTransaction(connection);
    Map<RequiredCommand, Refusal> refusals = new EnumMap<>(RequiredCommand.class);
    boolean temporary = false;
    for (Probe probe : PROBES) {
      if (transaction || !probe.needsTransaction()) {
        Object reply = send(connection, probe.command(), probe.arguments().toArray(String[]::new));
        CommandRejections.of(reply).ifPresent(why -> refusals.put(probe.required(), why));
        temporary |= CommandRejections.isTemporary(reply);
      }
    }
    if (transaction) {
      endTransaction(connection);
    }
    if (refusals.containsKey(RequiredCommand.ROLE)
        && CommandRejections.of(send(connection, Command.REPLICAOF, INVALID, INVALID)).isEmpty()) {
      refusals.remove(RequiredCommand.ROLE);
    }
    return temporary ? Optional.empty() : Optional.of(refusals);
  }

  private boolean beginsTransaction(Connection connection) {
    if (!MultiSupport.mayEnd(renamed, connection)
        || send(connection, Command.MULTI) instanceof Exception) {
      return false;
    }
    send(connection, Command.SLAVEOF); // It is invalid without arguments.
    return true;
  }

  /**
   * Neither DISCARD nor EXEC runs any queued command, but the server counts EXEC as another error.
   */
  private void endTransaction(Connection connection) {
    mayDiscard = mayDiscard && !(send(connection, Command.DISCARD) instanceof Exception);
    if (!mayDiscard) {
      send(connection, Command.EXEC);
    }
  }

  private Object send(Connection connection, Command command, String... arguments) {
    connection.sendCommand(renamed.apply(command), arguments);
    return connection.getMany(1).get(0);
  }
}
