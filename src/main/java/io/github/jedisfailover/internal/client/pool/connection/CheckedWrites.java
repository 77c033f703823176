package io.github.jedisfailover.internal.client.pool.connection;

import java.util.LinkedList;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Calls a {@link WriteCheck} at the right points among the commands and replies of a connection.
 * The writes of a transaction count with its {@code EXEC}.
 *
 * <p>The check's questions are always the last thing under way, so that their answers cannot be
 * mistaken for the borrower's replies. Only the borrower may use this class, except that another
 * thread may send commands to a subscription.
 */
@NullMarked
final class CheckedWrites {
  private final WriteCheck check;
  private final boolean speaksUp;
  private final NodeConnection connection;
  private final Supplier<Object> socket;

  /** Replies that are outstanding. A subscription gets more than it is owed. */
  private final AtomicLong owed = new AtomicLong();

  /** Replies that were read before the borrower asked for them; a reply may be null. */
  private final Queue<Object> early = new LinkedList<>();

  private boolean due;
  private boolean queued; // A write waits for its EXEC.
  private boolean asked;
  private boolean answered;
  private boolean inWhole;

  /**
   * @param speaksUp whether the holder does not ask the check himself
   * @param socket reads the next reply, and throws it if it is an error
   */
  CheckedWrites(
      WriteCheck check, boolean speaksUp, NodeConnection connection, Supplier<Object> socket) {
    this.check = check;
    this.speaksUp = speaksUp;
    this.connection = connection;
    this.socket = socket;
  }

  /**
   * Takes a command before it is sent.
   *
   * @param inMulti whether it will only be queued
   */
  void sends(CommandArguments command, boolean inMulti) {
    while (asked) {
      early.add(receive());
    }
    boolean concerned = check.concerns(command);
    if (inMulti) {
      queued |= concerned;
    } else {
      due |= concerned || queued && command.getCommand() == Command.EXEC;
      queued = false;
    }
    owed.incrementAndGet();
  }

  /** Called before the output buffer is flushed. */
  void leaves() {
    if (due) {
      due = false;
      check.ask(connection);
      asked = true;
    }
  }

  /** Returns the borrower's next reply, or throws it if it is an error. */
  Object read() {
    Object reply = early.isEmpty() ? receive() : early.remove();
    if (!inWhole) {
      confirm(reply);
    }
    if (reply instanceof JedisDataException error) {
      throw error;
    }
    return reply;
  }

  private Object receive() {
    Object reply;
    try {
      reply = socket.get();
    } catch (JedisDataException e) {
      reply = e;
    }
    long left = owed.updateAndGet(count -> Math.max(0, count - 1));
    if (asked) {
      check.replied(reply);
      if (left == 0) {
        asked = false;
        answered = true;
        check.answered(connection);
      }
    }
    return reply;
  }

  /** Runs a call of the holder that reads replies, and confirms its result as a whole. */
  <T> T whole(Supplier<T> call) {
    inWhole = true;
    T result;
    try {
      result = call.get();
    } catch (JedisDataException e) {
      confirm(e);
      throw e;
    } finally {
      inWhole = false;
    }
    confirm(result);
    return result;
  }

  private void confirm(Object reply) {
    if (speaksUp && answered && !asked && !due && early.isEmpty()) {
      answered = false;
      check.confirm(reply);
    }
  }
}
