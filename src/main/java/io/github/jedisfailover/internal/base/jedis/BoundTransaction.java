package io.github.jedisfailover.internal.base.jedis;

import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.internal.base.runtime.InterruptFlag;
import io.github.jedisfailover.internal.base.text.ServerError;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Runs one transaction on a bound connection. Its {@code EXEC} has a round trip of its own, so the
 * transaction has certainly not run after an earlier failure. Not thread-safe.
 */
@NullMarked
final class BoundTransaction {

  private final BoundCommands commands;
  private final BoundConnection connection;
  private final ConnectionState state;
  private final boolean watched;
  private final List<JedisDataException> errors = new ArrayList<>();
  private boolean begun;
  private boolean sentEarly;
  private @Nullable JedisConnectionException broken;

  BoundTransaction(BoundCommands commands) {
    this.commands = commands;
    connection = commands.connection();
    state = connection.state();
    watched = state.isWatching();
  }

  /** Lets the server queue these commands. Only {@link #exec} reports a lost connection. */
  void queue(List<CommandArguments> part) {
    sentEarly = true;
    connection.dropIfStale();
    if (mayContinue()) {
      connection.use(loan -> queue(loan, part));
    }
  }

  private boolean mayContinue() {
    if (begun && broken == null && !connection.holdsConnection()) {
      broken = new JedisConnectionException("The master was replaced");
    }
    return broken == null && !state.isWatchLost();
  }

  /** Returns whether the server may still execute the transaction. */
  private boolean queue(ClientCalls.Loan loan, List<CommandArguments> part) {
    List<CommandArguments> all = new ArrayList<>(part.size() + 1);
    if (!begun) {
      begun = true;
      all.add(new CommandArguments(Command.MULTI));
    }
    all.addAll(part);
    List<@Nullable Object> replies = new ArrayList<>();
    try {
      commands.exchange(loan, all, replies);
    } catch (NotAppliedException | MasterUnavailableException e) {
      throw e; // The durability has prevented the write.
    } catch (JedisConnectionException e) {
      broken = e;
      return false;
    }
    for (Object reply : replies) {
      if (reply instanceof JedisDataException error) {
        errors.add(error);
      }
    }
    return !state.isWatchLost()
        && !(watched && errors.stream().anyMatch(BoundTransaction::isDemotion));
  }

  /**
   * Queues the remaining commands, and returns the reply to {@code EXEC}. The exception for a lost
   * {@code WATCH} is returned like an error reply, so that Jedis' transaction stays usable.
   */
  @Nullable Object exec(List<CommandArguments> rest) {
    connection.dropIfStale();
    // Spring's database may have committed, so an earlier interrupt must not end the wait.
    boolean interrupted = InterruptFlag.putAside();
    try {
      return mayContinue()
          ? connection.use(loan -> queue(loan, rest) ? execute(loan) : notExecuted())
          : notExecuted();
    } finally {
      end();
      InterruptFlag.restore(interrupted);
    }
  }

  private @Nullable Object execute(ClientCalls.Loan loan) {
    List<@Nullable Object> replies = new ArrayList<>(1);
    Runnable exec =
        () -> commands.exchange(loan, List.of(new CommandArguments(Command.EXEC)), replies);
    if (sentEarly) {
      loan.outlastingStall(exec); // So many commands can run for longer than the socket timeout.
    } else {
      exec.run();
    }
    Object reply = replies.get(0);
    if (reply instanceof JedisDataException error) {
      errors.forEach(error::addSuppressed);
      // The server has discarded a transaction whose EXEC a switchover had paused.
      return watched && isDemotion(error) ? BoundCommands.lostWatch(error) : error;
    }
    return reply;
  }

  private NotAppliedException notExecuted() {
    if (watched) {
      return BoundCommands.lostWatch(broken == null && !errors.isEmpty() ? errors.get(0) : broken);
    }
    throw new NotAppliedException(
        "The transaction was not applied, because its connection broke before EXEC was sent",
        broken);
  }

  /** Ends the transaction, and discards it unless it was executed. */
  void end() {
    commands.endTransaction();
  }

  private static boolean isDemotion(JedisDataException error) {
    return ServerError.mentionsDemotion(error.getMessage());
  }
}
