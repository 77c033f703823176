package io.github.jedisfailover.internal.client.pool.connection;

import io.github.jedisfailover.internal.client.pool.marker.Marker;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.RedisInputStream;

/**
 * Sends the library's own commands in the packet of a borrower's command, and reads their replies,
 * which the borrower never sees. Not thread-safe: each connection has its own.
 */
@NullMarked
public final class PiggybackCommands {
  private final NodeConnection connection;
  private @Nullable CommandArguments first;
  private @Nullable CommandArguments borrowerCommand; // Null once it is sent.
  private @Nullable CommandArguments last;
  private @Nullable Supplier<Marker> nextMarker;
  private @Nullable Marker unreadMarker;
  private int timeoutMillis;
  private int firstByteMillis; // 0 unless the next reply must begin within this time.
  private @Nullable Object replyBefore;
  private @Nullable Object replyAfter;

  PiggybackCommands(NodeConnection connection) {
    this.connection = connection;
  }

  /**
   * Runs the borrower's command between two optional commands, all in one packet.
   *
   * @param millis the longest wait for the reply to {@code before}, or else for the first byte of
   *     the borrower's reply; 0 for the socket timeout
   */
  public <T> T executeBetween(
      @Nullable CommandArguments before,
      int millis,
      CommandObject<T> command,
      @Nullable CommandArguments after) {
    first = before;
    last = after;
    timeoutMillis = millis;
    borrowerCommand = command.getArguments();
    replyBefore = null;
    replyAfter = null;
    connection.beginCommand();
    try {
      return connection.executeCommand(command);
    } finally {
      first = null;
      last = null;
      borrowerCommand = null;
      firstByteMillis = 0;
    }
  }

  /** Returns the reply to the first command: an exception for an error, or null if none arrived. */
  public @Nullable Object replyBefore() {
    return replyBefore;
  }

  /** Returns the reply to the last command in the same form. */
  public @Nullable Object replyAfter() {
    return replyAfter;
  }

  /**
   * Sends a marker before the borrower's next command; null for none. No reply may then be
   * outstanding.
   */
  public void markNext(@Nullable Supplier<Marker> marker) {
    nextMarker = marker;
  }

  /** Returns the marker whose reply comes next, if any. The caller must read that reply. */
  @Nullable Marker takeUnreadMarker() {
    Marker marker = unreadMarker;
    if (marker != null) {
      unreadMarker = null;
    }
    return marker;
  }

  void beforeSending(CommandArguments command) {
    if (nextMarker != null) {
      Marker marker = nextMarker.get();
      nextMarker = null;
      connection.sendMarker(marker);
      unreadMarker = marker;
    }
    if (first != null && command == borrowerCommand) {
      connection.ask(first);
    }
  }

  void afterSending(CommandArguments command) {
    if (command == borrowerCommand) {
      borrowerCommand = null;
      firstByteMillis = first == null ? timeoutMillis : 0;
      if (last != null) {
        connection.ask(last);
      }
    }
  }

  /**
   * Limits the wait for the first byte of the next reply. The socket timeout applies to the rest,
   * so a large reply survives a lost packet.
   *
   * @param millis shortens the socket timeout, unless it is 0
   */
  public void limitFirstByte(int millis) {
    firstByteMillis = millis;
  }

  /** Applies {@link #limitFirstByte} before a reply is parsed. */
  void awaitFirstByte(RedisInputStream in) {
    int millis = firstByteMillis;
    if (millis > 0) {
      firstByteMillis = 0;
      int usual = connection.timeouts().shortenReply(millis);
      in.peek((byte) 0); // Only its wait for input matters.
      connection.timeouts().endReply(usual);
    }
  }

  void beforeReply() {
    if (first != null && borrowerCommand == null) {
      first = null;
      replyBefore = replyWithin(timeoutMillis);
    }
  }

  /** Called after each of the borrower's replies, including errors. */
  void afterReply() {
    if (last != null && borrowerCommand == null) {
      last = null;
      replyAfter = connection.isBroken() ? null : replyWithin(0);
    }
  }

  /**
   * Flushes the buffer and reads the next reply.
   *
   * @param millis shortens the socket timeout, unless it is 0
   * @return the reply, or an exception for an error
   */
  public Object replyWithin(int millis) {
    connection.flush();
    return read(connection.timeouts().shortenReply(millis));
  }

  /**
   * Works like {@link #replyWithin} for a blocking command.
   *
   * @param millis replaces the socket timeout, even if it is longer
   */
  public Object blockingReplyWithin(int millis) {
    connection.flush();
    return read(connection.timeouts().setReply(millis));
  }

  private Object read(int usualTimeout) {
    try {
      return connection.received();
    } catch (JedisDataException e) {
      return e;
    } finally {
      connection.timeouts().endReply(usualTimeout);
    }
  }
}
