package io.github.jedisfailover.internal.base.jedis;

import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.internal.base.text.ServerError;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisConnectionException;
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

  private void exchange(
      ClientCalls.Loan loan, List<CommandArguments> commands, List<@Nullable Object> replies) {
    if (!commands.isEmpty()) {
      List<@Nullable Object> raw = loan.batch(commands, state.isQueueing());
      for (int i = 0; i < commands.size(); i++) {
        replies.add(received(commands.get(i), raw.get(i)));
      }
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
      queued.add(command);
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

  /**
   * Runs a transaction, and returns the reply to its {@code EXEC}. That command has a round trip of
   * its own, so the transaction has certainly not run after an earlier failure.
   */
  @Nullable Object transaction(List<CommandArguments> commands) {
    connection.dropIfStale();
    try {
      return state.isWatchLost()
          ? reportLostWatch()
          : connection.use(loan -> transaction(loan, commands));
    } finally {
      boolean open = state.isQueueing() || state.isWatching();
      queued.clear();
      state.endTransaction();
      if (open) {
        connection.drop();
      }
    }
  }

  private @Nullable Object transaction(ClientCalls.Loan loan, List<CommandArguments> commands) {
    List<CommandArguments> all = new ArrayList<>(commands.size() + 1);
    all.add(new CommandArguments(Command.MULTI));
    all.addAll(commands);
    List<@Nullable Object> replies = new ArrayList<>();
    boolean watched = state.isWatching();
    try {
      exchange(loan, all, replies);
    } catch (NotAppliedException | MasterUnavailableException e) {
      throw e; // The durability has prevented the write.
    } catch (JedisConnectionException e) {
      if (watched) {
        return reportLostWatch();
      }
      throw new NotAppliedException(
          "The transaction was not applied, because its connection broke before EXEC was sent", e);
    }
    List<JedisDataException> errors = new ArrayList<>();
    for (Object reply : replies) {
      if (reply instanceof JedisDataException error) {
        errors.add(error);
      }
    }
    if (state.isWatchLost() || watched && errors.stream().anyMatch(this::isDemotion)) {
      return reportLostWatch();
    }
    exchange(loan, List.of(new CommandArguments(Command.EXEC)), replies);
    Object reply = replies.get(replies.size() - 1);
    if (reply instanceof JedisDataException error) {
      errors.forEach(error::addSuppressed);
      // The server has discarded a transaction whose EXEC a switchover had paused.
      return watched && isDemotion(error) ? reportLostWatch() : error;
    }
    return reply;
  }

  /** Returns the reply of an aborted transaction, unless Spring expects an exception. */
  private static @Nullable Object reportLostWatch() {
    if (SpringCalls.END_OF_WATCH.isMarked()) {
      throw new NotAppliedException(
          "The transaction was not applied, because its WATCH was lost with the connection to the master",
          null);
    }
    return null;
  }

  private boolean isDemotion(JedisDataException error) {
    return ServerError.mentionsDemotion(error.getMessage());
  }
}
