package io.github.jedisfailover.internal.client.pool.connection;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Questions of ours that travel in the packet of a borrower's command, and their answers, which the
 * borrower never sees. Not thread-safe: one per connection.
 */
@NullMarked
public final class PiggybackCommands {
  private final NodeConnection connection;
  private CommandArguments first;
  private CommandArguments carrier; // null once it is sent
  private CommandArguments last;
  private int patienceMillis;
  private Object firstAnswer;
  private Object lastAnswer;

  PiggybackCommands(NodeConnection connection) {
    this.connection = connection;
  }

  /**
   * Sets the commands that the next {@link #execute} sends before and after the borrower's command.
   *
   * @param millis the longest wait for the reply to {@code before}, or 0 for the socket timeout. It
   *     does not apply to the borrower's command.
   */
  public void surroundNext(
      @Nullable CommandArguments before, int millis, @Nullable CommandArguments after) {
    first = before;
    last = after;
    patienceMillis = millis;
    firstAnswer = null;
    lastAnswer = null;
  }

  /** Runs the borrower's command in one packet with those of {@link #surroundNext}. */
  public <T> T execute(CommandObject<T> command) {
    carrier = command.getArguments();
    try {
      return connection.executeCommand(command);
    } finally {
      first = null;
      last = null;
      carrier = null;
    }
  }

  /** {@code null} if none came, an exception if the question was refused. */
  public Object firstAnswer() {
    return firstAnswer;
  }

  /** The same of the question after the command. */
  public Object lastAnswer() {
    return lastAnswer;
  }

  void beforeSending(CommandArguments command) {
    if (first != null && command == carrier) {
      connection.ask(first);
    }
  }

  void afterSending(CommandArguments command) {
    if (command == carrier) {
      carrier = null;
      if (last != null) {
        connection.ask(last);
      }
    }
  }

  void beforeReply() {
    if (first != null && carrier == null) {
      first = null;
      firstAnswer = answerWithin(patienceMillis);
    }
  }

  /** Also after one that is an error. */
  void afterReply() {
    if (last != null && carrier == null) {
      last = null;
      lastAnswer = connection.isBroken() ? null : answerWithin(0);
    }
  }

  /**
   * @param millis longest wait, 0 for the usual time-out
   * @return an exception if it was refused
   */
  public Object answerWithin(int millis) {
    connection.flush();
    int usual = connection.getSoTimeout();
    if (millis > 0 && (usual == 0 || millis < usual)) {
      connection.setSoTimeout(millis);
    }
    return answer(usual);
  }

  /**
   * As {@link #answerWithin}, of a question that may take longer than others.
   *
   * @param millis longest wait
   */
  public Object answerIn(int millis) {
    connection.flush();
    int usual = connection.getSoTimeout();
    connection.setSoTimeout(millis); // it may wait for ever at present, and not say so
    return answer(usual);
  }

  private Object answer(int usualTimeout) {
    try {
      return connection.received();
    } catch (JedisDataException e) {
      return e;
    } finally {
      if (!connection.isBroken() && connection.getSoTimeout() != usualTimeout) {
        connection.setSoTimeout(usualTimeout);
      }
    }
  }
}
