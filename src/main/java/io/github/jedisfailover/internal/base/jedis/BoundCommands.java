package io.github.jedisfailover.internal.base.jedis;

import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.internal.base.text.ServerError;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Runs commands on a {@link BoundConnection}, and records the state that they leave. It never sends
 * the {@code EXEC} of a lost {@code WATCH}. Not thread-safe.
 */
@NullMarked
final class BoundCommands {
  private final ClientCalls calls;
  private final BoundConnection connection;
  private final ConnectionState state;
  private final List<CommandArguments> queued = new ArrayList<>(0);

  BoundCommands(ClientCalls calls, CallAbort abort) {
    this.calls = calls;
    this.connection = new BoundConnection(calls, abort);
    this.state = connection.state();
  }

  BoundConnection connection() {
    return connection;
  }

  /** Returns the reply to each command, including the server's errors. */
  List<@Nullable Object> batch(List<CommandArguments> commands) {
    connection.dropIfStale();
    List<@Nullable Object> replies = new ArrayList<>(commands.size());
    if (state.isWatchLost() && !connection.holdsConnection() && isOnlyUnwatch(commands)) {
      state.endTransaction(); // This needs no master.
      replies.add(SafeEncoder.encode("OK"));
      return replies;
    }
    if (connection.mayOpenWith(commands)) {
      receive(commands, connection.open(commands), replies);
      return replies;
    }
    boolean watched = state.isWatching();
    if (executesLostWatch(commands) || !connection.use(loan -> send(loan, commands, replies))) {
      endTransaction();
      throw lostWatch(null);
    }
    calls.checkBound(commands, replies);
    if (watched
        && commands.size() == 1
        && ConnectionEffect.of(commands.get(0)) == ConnectionEffect.EXEC
        && replies.get(0) instanceof JedisDataException error
        && ServerError.mentionsDemotion(error.getMessage())) {
      throw lostWatch(error);
    }
    return replies;
  }

  /** Returns false, and sends nothing, if the watch has been lost with the previous loan. */
  private boolean send(
      ClientCalls.Loan loan, List<CommandArguments> commands, List<@Nullable Object> replies) {
    if (executesLostWatch(commands)) {
      return false;
    }
    exchange(loan, commands, replies);
    return true;
  }

  /** Returns whether the watch is lost, and the first command that would end it is an EXEC. */
  private boolean executesLostWatch(List<CommandArguments> commands) {
    if (!state.isWatchLost()) {
      return false;
    }
    boolean queueing = state.isQueueing();
    for (CommandArguments command : commands) {
      ConnectionEffect effect = ConnectionEffect.of(command);
      if (queueing && effect == ConnectionEffect.EXEC) {
        return true;
      }
      if (effect == (queueing ? ConnectionEffect.DISCARD : ConnectionEffect.UNWATCH)) {
        return false;
      }
      queueing |= effect == ConnectionEffect.MULTI;
    }
    return false;
  }

  private boolean isOnlyUnwatch(List<CommandArguments> commands) {
    return commands.size() == 1
        && !state.isQueueing()
        && ConnectionEffect.of(commands.get(0)) == ConnectionEffect.UNWATCH;
  }

  /** Sends the commands, and adds their replies to the list. */
  void exchange(
      ClientCalls.Loan loan, List<CommandArguments> commands, List<@Nullable Object> replies) {
    if (!commands.isEmpty()) {
      receive(commands, loan.batch(commands, state.isQueueing()), replies);
    }
  }

  private void receive(
      List<CommandArguments> commands, List<@Nullable Object> raw, List<@Nullable Object> replies) {
    for (int i = 0; i < commands.size(); i++) {
      replies.add(received(commands.get(i), raw.get(i)));
    }
  }

  private @Nullable Object received(CommandArguments command, @Nullable Object reply) {
    ConnectionEffect effect = ConnectionEffect.of(command);
    if (state.isQueueing()
        && (effect == ConnectionEffect.EXEC || effect == ConnectionEffect.DISCARD)) {
      return ended(reply);
    }
    if (reply instanceof JedisDataException) {
      return reply;
    }
    if (state.isQueueing() && !"RESET".equals(ConnectionEffect.word(command, 0))) {
      // Without an effect, only the name is needed again, so a transaction retains no values.
      queued.add(effect == ConnectionEffect.NONE ? nameOf(command) : command);
      return reply;
    }
    queued.clear();
    OptionalInt before = state.database();
    state.ran(command, effect, calls.config());
    if (before.isEmpty()) {
      state.database().ifPresent(calls::selected);
    }
    UnaryOperator<@Nullable Object> form = calls.formOf(command);
    return form == null ? reply : form.apply(reply);
  }

  private CommandArguments nameOf(CommandArguments command) {
    CommandArguments last = queued.isEmpty() ? null : queued.get(queued.size() - 1);
    return last != null && last.size() == 1 && last.getCommand().equals(command.getCommand())
        ? last
        : new CommandArguments(command.getCommand());
  }

  private @Nullable Object ended(@Nullable Object reply) {
    List<CommandArguments> commands = List.copyOf(queued);
    queued.clear();
    state.endTransaction();
    if (!(reply instanceof List<?> executed) || executed.size() != commands.size()) {
      return reply;
    }
    List<@Nullable Object> replies = new ArrayList<>(commands.size());
    for (int i = 0; i < commands.size(); i++) {
      replies.add(received(commands.get(i), executed.get(i)));
    }
    return replies;
  }

  /** Forgets the transaction. A connection that is still within it is closed. */
  void endTransaction() {
    boolean open = state.isQueueing() || state.isWatching();
    queued.clear();
    state.endTransaction();
    if (open) {
      connection.drop();
    }
  }

  static NotAppliedException lostWatch(@Nullable Throwable cause) {
    return new NotAppliedException(
        "The transaction was not applied, because its WATCH ended with a change of the master or a broken connection. Repeat it from WATCH",
        cause);
  }
}
