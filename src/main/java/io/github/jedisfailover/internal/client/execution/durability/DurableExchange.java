package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.base.jedis.JavaAgents;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.connection.Resp3PairReplies;
import io.github.jedisfailover.internal.client.routing.SharedCommands;
import io.github.jedisfailover.internal.client.routing.retry.SeparateMarkerRule;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Sends the commands of one attempt of a durable write, appends the query of the offset to their
 * packet, and reads the replies. Routed commands, pipelines and transactions use it instead of the
 * connection.
 *
 * <p>All outstanding replies must be received before a further command is sent. Not thread-safe.
 */
@NullMarked
public final class DurableExchange {
  private final DurableWrite write;
  private final NodeConnection connection;
  private int outstanding;
  private boolean flushed;
  private boolean writeQueued; // A write is waiting for its EXEC.
  private boolean checksDue;
  private boolean checksSent;

  DurableExchange(DurableWrite write, NodeConnection connection) {
    this.write = write;
    this.connection = connection;
  }

  /** Adds a command to the output buffer. The writes of a transaction count with its EXEC. */
  public void send(CommandArguments command) {
    boolean isWrite = write.register(command); // First, because a failed send may be partial.
    if (outstanding == 0
        && connection.server().stallsAfterPause()
        && !SeparateMarkerRule.fitsWithChecks(SharedCommands.bytes(command))) {
      connection.send(command); // Otherwise Jedis' buffer could overflow within the checks.
    } else {
      connection.sendCommand(command);
    }
    outstanding++;
    flushed = false;
    if (connection.leftovers().isQueueing()) {
      writeQueued |= isWrite;
    } else {
      checksDue |= isWrite || writeQueued && command.getCommand() == Protocol.Command.EXEC;
      writeQueued = false;
    }
  }

  /** Takes a command of the open transaction that was sent before this exchange began. */
  public void queuedEarlier(CommandArguments command) {
    writeQueued |= write.register(command);
  }

  /** Flushes the buffer if necessary and returns the next reply, or throws it if it is an error. */
  public @Nullable Object receive() {
    if (checksDue) {
      checksDue = false;
      write.sendChecks(connection);
      checksSent = true;
    }
    Object reply = read();
    outstanding--;
    if (checksSent) {
      write.replied(reply);
      if (outstanding == 0) {
        checksSent = false;
        write.receiveChecks(connection);
      }
    }
    if (reply instanceof JedisDataException error) {
      throw error;
    }
    return reply;
  }

  private @Nullable Object read() {
    boolean flush = !flushed;
    flushed = true;
    try {
      return flush ? connection.getOne() : connection.getUnflushedObject();
    } catch (JedisDataException e) {
      return e;
    }
  }

  /** Runs a single command with the timeouts and the result that Jedis would give it. */
  <T> T execute(CommandObject<T> command) {
    if (connection.mayNeedPreparation(command)) {
      return executeInJedis(command);
    }
    return JavaAgents.PRESENT
        ? connection.inAgentSpan(command.getArguments(), () -> exchange(command), e -> false)
        : exchange(command);
  }

  private <T> T exchange(CommandObject<T> command) {
    CommandArguments arguments = command.getArguments();
    send(arguments);
    Object reply = arguments.isBlocking() ? receiveBlocking() : receive();
    return Resp3PairReplies.of(command).getBuilder().build(reply);
  }

  private @Nullable Object receiveBlocking() {
    try {
      connection.setTimeoutInfinite();
      return receive();
    } finally {
      connection.rollbackTimeout();
    }
  }

  /** Only Jedis can run its preparation, so the connection calls back as it does for a borrower. */
  private <T> T executeInJedis(CommandObject<T> command) {
    connection.checkedBy(write, false);
    try {
      return connection.executeCommand(command);
    } finally {
      connection.checkedBy(null, false);
    }
  }
}
