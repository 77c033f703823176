package io.github.jedisfailover.internal.base.jedis;

import io.github.jedisfailover.exceptions.NotAppliedException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Runs commands on a {@link BoundConnection}, and records the state that they leave. A lost {@code
 * WATCH} counts as a changed key. Not thread-safe.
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
      reportLostWatch();
      replies.add(SafeEncoder.encode("OK"));
      return replies;
    }
    if (connection.mayOpenWith(commands)) {
      receive(commands, connection.open(commands), replies);
      return replies;
    }
    connection.use(
        loan -> {
          int from = 0;
          for (int i = 0; i < commands.size() && state.isWatchLost(); i++) {
            if (ConnectionEffect.of(commands.get(i)) == ConnectionEffect.EXEC) {
              exchange(loan, commands.subList(from, i), replies);
              from = i;
              if (state.isWatchLost() && state.isQueueing()) {
                exchange(loan, List.of(new CommandArguments(Command.DISCARD)), replies);
                replies.set(from++, null);
              }
            }
          }
          exchange(loan, commands.subList(from, commands.size()), replies);
          return null;
        });
    calls.checkBound(commands, replies);
    return replies;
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

  /** Returns the reply of an aborted transaction, unless Spring expects an exception. */
  static @Nullable Object reportLostWatch() {
    if (SpringCalls.END_OF_WATCH.isMarked()) {
      throw new NotAppliedException(
          "The transaction was not applied, because its WATCH was lost with the connection to the master",
          null);
    }
    return null;
  }
}
