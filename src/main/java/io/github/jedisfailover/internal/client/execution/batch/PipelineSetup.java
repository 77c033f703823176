package io.github.jedisfailover.internal.client.execution.batch;

import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.internal.client.routing.CommandIntent;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import io.github.jedisfailover.internal.client.routing.CommandTraits;
import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Keeps the database and the user that a pipeline has selected. Each batch can get another
 * connection, so it begins with the commands that selected them. Not thread-safe.
 */
@NullMarked
public final class PipelineSetup {
  private final int configuredDatabase;

  /** The latest command of each name, in the order in which they were sent. */
  private final List<CommandObject<?>> inForce = new ArrayList<>();

  private final List<Change> unsent = new ArrayList<>();

  /** The commands behind a raw {@code MULTI}; null outside a transaction. */
  private @Nullable List<CommandObject<?>> transaction;

  /** A command whose outcome is known when its batch has run. */
  private record Change(CommandObject<?> command, BooleanSupplier holds) {}

  PipelineSetup(int configuredDatabase) {
    this.configuredDatabase = configuredDatabase;
  }

  /** Notes a command of the next batch. */
  public void queued(QueuedCommand<?> queued) {
    CommandObject<?> command = queued.command();
    if (CommandTraits.has(command.getArguments(), Trait.TRANSACTION_CONTROL)) {
      control(queued);
    } else if (transaction != null) {
      transaction.add(command);
    }
    if (changesLaterCommands(command)) {
      // One without a reply holds too, because the later commands were written to follow it.
      unsent.add(new Change(command, () -> !queued.isRejectedOrQueued()));
    }
  }

  private void control(QueuedCommand<?> queued) {
    List<CommandObject<?>> open = transaction;
    String name = name(queued.command());
    if (open == null) {
      transaction = "MULTI".equals(name) ? new ArrayList<>() : null;
    } else if ("UNWATCH".equals(name)) {
      open.add(queued.command());
    } else if ("DISCARD".equals(name)) {
      transaction = null;
    } else if ("EXEC".equals(name)) {
      transaction = null;
      IntStream.range(0, open.size())
          .filter(i -> changesLaterCommands(open.get(i)))
          .forEach(i -> unsent.add(new Change(open.get(i), () -> hasRun(i, queued))));
    }
  }

  private static boolean hasRun(int position, QueuedCommand<?> exec) {
    return !exec.isAnswered()
        || !exec.isRejectedOrQueued()
            && exec.get() instanceof List<?> replies
            && position < replies.size()
            && !(replies.get(position) instanceof JedisDataException);
  }

  private static boolean changesLaterCommands(CommandObject<?> command) {
    return CommandTraits.has(command.getArguments(), Trait.CHANGES_LATER_COMMANDS);
  }

  /** Gives a batch to the runner, behind the commands that are in force. */
  public void run(List<QueuedCommand<?>> batch, Consumer<List<QueuedCommand<?>>> runner) {
    try {
      if (inForce.isEmpty()) {
        runner.accept(batch);
      } else {
        requireAccepted(batch, runner);
        runBehindSetup(batch, runner);
      }
    } finally {
      unsent.forEach(this::adopt);
      unsent.clear();
      transaction = null; // It has ended with its connection.
    }
  }

  /** Redis would run the batch after a rejection, in another database or as another user. */
  private void requireAccepted(
      List<QueuedCommand<?>> batch, Consumer<List<QueuedCommand<?>>> runner) {
    try {
      runBehindSetup(List.of(), runner);
    } catch (JedisException e) {
      NotAppliedException failure =
          new NotAppliedException(
              "The commands were not sent, because the pipeline's earlier SELECT or AUTH could not"
                  + " be repeated: "
                  + e.getMessage(),
              e);
      batch.forEach(command -> command.fail(failure));
      throw failure;
    }
  }

  private void runBehindSetup(
      List<QueuedCommand<?>> batch, Consumer<List<QueuedCommand<?>>> runner) {
    List<QueuedCommand<?>> whole = new ArrayList<>(inForce.size() + batch.size());
    inForce.forEach(command -> whole.add(new QueuedCommand<>(command, CommandIntent.MASTER_ONLY)));
    whole.addAll(batch);
    runner.accept(whole);
    // The application has no response that would show an error of these commands.
    whole.subList(0, inForce.size()).forEach(QueuedCommand::get);
  }

  private void adopt(Change change) {
    if (change.holds().getAsBoolean()) {
      inForce.removeIf(earlier -> name(earlier).equals(name(change.command())));
      inForce.add(change.command());
      if (inForce.size() == 1 && selectsConfiguredDatabase(change.command())) {
        inForce.clear(); // The later batches can then be multiplexed and retried.
      }
    }
  }

  private boolean selectsConfiguredDatabase(CommandObject<?> command) {
    return "SELECT".equals(name(command))
        && Integer.toString(configuredDatabase)
            .equals(CommandNames.exact(command.getArguments(), 1));
  }

  private static String name(CommandObject<?> command) {
    return CommandNames.name(command.getArguments());
  }
}
