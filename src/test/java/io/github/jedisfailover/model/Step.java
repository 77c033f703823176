package io.github.jedisfailover.model;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One use of the client: a command, a pipeline, a transaction or a subscription.
 *
 * @param commands for a subscription, one {@code PUBLISH} per channel, with the channel as its key
 * @param thinkMillis how long the caller works between queuing the commands and sending them
 * @param keepsConnection whether a borrowed {@code Jedis} is kept for the next step
 */
record Step(
    int number, Form form, List<Command> commands, int thinkMillis, boolean keepsConnection) {

  /** How the commands are sent. */
  enum Form {
    SINGLE,
    PIPELINE,
    TRANSACTION,
    WATCHED_TRANSACTION,
    DISCARDED_TRANSACTION,
    /** This uses {@code transact} where the client has it, and is a plain transaction otherwise. */
    TRANSACTION_FUNCTION,
    SUBSCRIPTION;

    boolean isBoundToOneMaster() {
      return this == TRANSACTION || this == WATCHED_TRANSACTION || this == DISCARDED_TRANSACTION;
    }
  }

  boolean blocks() {
    return commands.stream().anyMatch(c -> c.verb().blocks());
  }

  @Override
  public String toString() {
    if (commands.size() <= 3) {
      return "step " + number + " " + form + " " + commands;
    }
    Set<Verb> verbs =
        commands.stream().map(Command::verb).collect(Collectors.toCollection(TreeSet::new));
    long bytes = commands.stream().mapToLong(Command::size).sum();
    return "step %d %s of %d commands and %d bytes %s"
        .formatted(
            number,
            form,
            commands.size(),
            bytes,
            verbs.size() > 6 ? "with " + verbs.size() + " verbs" : verbs);
  }
}
