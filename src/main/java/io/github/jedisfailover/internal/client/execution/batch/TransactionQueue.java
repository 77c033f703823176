package io.github.jedisfailover.internal.client.execution.batch;

import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.internal.base.jedis.BufferBudget;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import io.github.jedisfailover.internal.client.routing.CommandTraits;
import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import io.github.jedisfailover.internal.client.routing.SharedCommands;
import io.github.jedisfailover.internal.client.routing.retry.WriteScope;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Keeps the commands after {@code MULTI} and their responses. Of a large command that the server
 * has already queued, it keeps only what identifies it. Not thread-safe.
 */
@NullMarked
final class TransactionQueue {

  private static final int SMALL_BYTES = 256;

  private final BufferBudget.@Nullable Account account;
  private final List<CommandArguments> commands = new ArrayList<>();
  private final List<Response<?>> responses = new ArrayList<>();
  private final List<JedisDataException> errors = new ArrayList<>(0);
  private int sentEarly;
  private @Nullable NotAppliedException failure;

  /**
   * @param budget null if the commands count elsewhere
   */
  TransactionQueue(@Nullable BufferBudget budget) {
    account = budget == null ? null : budget.open();
  }

  <T> Response<T> add(CommandObject<T> command) {
    Response<T> response = new Response<>(command.getBuilder());
    commands.add(command.getArguments());
    responses.add(response);
    if (account != null) {
      account.add(command.getArguments());
    }
    return response;
  }

  /** Returns whether the commands must be sent before another is added. */
  boolean exceedsBudget() {
    return account != null && !account.fits();
  }

  List<CommandArguments> commands() {
    return commands;
  }

  /** Returns the commands that the server has queued before {@code exec()}. */
  List<CommandArguments> sentEarly() {
    return commands.subList(0, sentEarly);
  }

  List<CommandArguments> unsent() {
    return commands.subList(sentEarly, commands.size());
  }

  boolean isPartlySent() {
    return sentEarly > 0;
  }

  /** Notes that the server has queued all commands, and has replied with these errors. */
  void sent(List<JedisDataException> replied) {
    errors.addAll(replied);
    unsent().replaceAll(TransactionQueue::withoutValues);
    sentEarly = commands.size();
    if (account != null) {
      account.clear();
    }
  }

  /** Returns the errors of the commands that were sent early. */
  List<JedisDataException> errors() {
    return errors;
  }

  /** The first argument is a key, a subcommand or a script. */
  private static CommandArguments withoutValues(CommandArguments command) {
    return SharedCommands.bytes(command) <= SMALL_BYTES
            || command.size() < 2
            || CommandTraits.has(command, Trait.WRITES_BY_ARGUMENTS)
        ? command
        : new CommandArguments(command.getCommand()).add(CommandNames.at(command, 1));
  }

  /** Completes the responses, and returns their values, with an exception for each error. */
  List<@Nullable Object> complete(List<?> replies) {
    List<@Nullable Object> values = new ArrayList<>(replies.size());
    for (int i = 0; i < replies.size(); i++) {
      Response<?> response = responses.get(i);
      response.set(replies.get(i));
      try {
        values.add(response.get());
      } catch (JedisDataException e) {
        values.add(e);
      }
    }
    return values;
  }

  boolean isHarmless() {
    return WriteScope.of(commands, Function.identity()) == WriteScope.HARMLESS;
  }

  NotAppliedException notApplied(String why, @Nullable RuntimeException cause) {
    String detail = cause == null ? "" : " (" + cause.getMessage() + ")";
    failure =
        new NotAppliedException(
            "Transaction of "
                + commands.size()
                + " commands certainly not applied: "
                + why
                + detail,
            cause);
    return failure;
  }

  /** Returns whether the exception is the latest of this transaction. */
  boolean hasFailedWith(NotAppliedException thrown) {
    return thrown.equals(failure);
  }

  void clear() {
    commands.clear();
    responses.clear();
    errors.clear();
    sentEarly = 0;
    if (account != null) {
      account.clear();
    }
  }
}
