package io.github.jedisfailover.internal.client.pool.connection;

import java.util.LinkedList;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Calls a {@link WriteCheck} at the right points among the commands and replies of a connection
 * that Jedis' own code drives. The writes of a transaction count with its {@code EXEC}.
 *
 * <p>The check's commands are always the last ones in flight, so that their replies cannot be
 * mistaken for the borrower's. Only the borrower may use this class, except that another thread may
 * send commands to a subscription.
 */
@NullMarked
final class CheckedWrites {
  private final WriteCheck check;
  private final boolean confirms;
  private final NodeConnection connection;
  private final Supplier<Object> socket;

  /**
   * The number of outstanding replies. A subscription receives more replies than it sent commands.
   */
  private final AtomicLong outstanding = new AtomicLong();

  /** Replies that were read before the borrower asked for them; a reply may be null. */
  private final Queue<@Nullable Object> early = new LinkedList<>();

  private final ReplyMode replyMode = new ReplyMode();

  private boolean checksDue;
  private boolean queued; // A write waits for its EXEC.
  private boolean checksSent;
  private boolean checksReceived;
  private boolean inWhole;

  /**
   * @param confirms whether this class calls {@link WriteCheck#confirm}, because the borrower does
   *     not
   * @param socket reads the next reply, and throws it if it is an error
   */
  CheckedWrites(
      WriteCheck check, boolean confirms, NodeConnection connection, Supplier<Object> socket) {
    this.check = check;
    this.confirms = confirms;
    this.connection = connection;
    this.socket = socket;
  }

  /**
   * Registers a command before it is sent.
   *
   * @param inMulti whether the server will only queue it
   */
  void sends(CommandArguments command, boolean inMulti) {
    String mode = ReplyMode.setBy(command);
    if (checksDue && (!mode.isEmpty() || command.getCommand() == Command.MULTI)) {
      connection.flush(); // A later check could have no reply, or become part of the transaction.
    }
    while (checksSent) {
      early.add(receive());
    }
    if (replyMode.silences(mode)) {
      return; // The borrower gets no acknowledgement.
    }
    boolean needsCheck = check.register(command);
    if (inMulti) {
      queued |= needsCheck;
    } else {
      checksDue |= needsCheck || queued && command.getCommand() == Command.EXEC;
      queued = false;
    }
    outstanding.incrementAndGet();
  }

  /** Called before the output buffer is flushed. */
  void leaves() {
    if (checksDue) {
      checksDue = false;
      check.sendChecks(connection);
      checksSent = true;
    }
  }

  /** Returns the borrower's next reply, or throws it if it is an error. */
  @Nullable Object read() {
    Object reply = early.isEmpty() ? receive() : early.remove();
    if (!inWhole) {
      confirm(reply);
    }
    if (reply instanceof JedisDataException error) {
      throw error;
    }
    return reply;
  }

  private @Nullable Object receive() {
    Object reply;
    try {
      reply = socket.get();
    } catch (JedisDataException e) {
      reply = e;
    }
    if (outstanding.get() == 0) {
      replyMode.replied();
    }
    long left = outstanding.updateAndGet(count -> Math.max(0, count - 1));
    if (checksSent) {
      check.replied(reply);
      if (left == 0) {
        checksSent = false;
        checksReceived = true;
        check.receiveChecks(connection);
      }
    }
    return reply;
  }

  /** Runs a Jedis method that reads replies, and confirms its result as a whole. */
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

  private void confirm(@Nullable Object reply) {
    if (confirms && checksReceived && !checksSent && !checksDue && early.isEmpty()) {
      checksReceived = false;
      check.confirm(reply);
    }
  }
}
