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
 * Finds out which orders of a failover a node would refuse, without one that is carried out.
 *
 * <p>A server looks at name and rights of a command when it is queued in a transaction. This
 * transaction begins with a wrong command, so that the server drops all of it. <b>Why</b> not by
 * {@code COMMAND INFO}, which says nothing of rights, or {@code ACL DRYRUN}, which needs Redis 7
 * and a right of its own.
 */
@NullMarked
final class CommandPermissionCheck {
  /** No server takes it as an argument: what has it does nothing, in a transaction or outside. */
  private static final String WRONG = "?";

  private static final List<Question> QUESTIONS =
      List.of(
          new Question(RequiredCommand.STATE, Command.INFO, "replication"),
          new Question(RequiredCommand.ROLE, Command.SLAVEOF, WRONG, WRONG),
          new Question(RequiredCommand.KEPT, Command.CONFIG, "REWRITE"),
          new Question(RequiredCommand.CLIENTS, Command.CLIENT, "KILL", "TYPE", WRONG),
          new Question(RequiredCommand.PAUSE, Command.CLIENT, "PAUSE", WRONG),
          new Question(RequiredCommand.SCRIPTS, Command.SCRIPT, "KILL"));

  private final Function<Command, ProtocolCommand> called;

  /** Users made for Sentinels have no right to it, and each refusal is a line in the ACL log. */
  private boolean discards = true;

  private record Question(RequiredCommand need, Command command, List<String> words) {
    Question(RequiredCommand need, Command command, String... words) {
      this(need, command, List.of(words));
    }

    boolean needsTransaction() {
      return need == RequiredCommand.KEPT || need == RequiredCommand.SCRIPTS;
    }
  }

  /**
   * @param called the command as the node calls it
   */
  CommandPermissionCheck(Function<Command, ProtocolCommand> called) {
    this.called = called;
  }

  /** Empty if the node cannot tell now. */
  Optional<Map<RequiredCommand, Refusal>> ask(Connection connection) {
    boolean transaction = beginsTransaction(connection);
    Map<RequiredCommand, Refusal> refusals = new EnumMap<>(RequiredCommand.class);
    boolean putOff = false;
    for (Question q : QUESTIONS) {
      if (transaction || !q.needsTransaction()) {
        Object answer = answer(connection, q.command(), q.words().toArray(String[]::new));
        CommandRejections.of(answer).ifPresent(why -> refusals.put(q.need(), why));
        putOff |= CommandRejections.isPutOff(answer);
      }
    }
    if (transaction) {
      endTransaction(connection);
    }
    if (refusals.containsKey(RequiredCommand.ROLE)
        && CommandRejections.of(answer(connection, Command.REPLICAOF, WRONG, WRONG)).isEmpty()) {
      refusals.remove(RequiredCommand.ROLE);
    }
    return putOff ? Optional.empty() : Optional.of(refusals);
  }

  private boolean beginsTransaction(Connection connection) {
    if (!MultiSupport.mayEnd(called, connection)
        || answer(connection, Command.MULTI) instanceof Exception) {
      return false;
    }
    answer(connection, Command.SLAVEOF); // wrong: it has no arguments
    return true;
  }

  /** Nothing of it is run either way; the servers count the second as one more error. */
  private void endTransaction(Connection connection) {
    discards = discards && !(answer(connection, Command.DISCARD) instanceof Exception);
    if (!discards) {
      answer(connection, Command.EXEC);
    }
  }

  private Object answer(Connection connection, Command command, String... words) {
    connection.sendCommand(called.apply(command), words);
    return connection.getMany(1).get(0);
  }
}
