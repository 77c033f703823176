package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/**
 * One round trip of a guarded read: an optional check (of the offset or the role), the read or a
 * pipeline of reads, and another optional check, all in one packet. {@link ReadGuard} chooses the
 * checks and evaluates their replies. The implementations only transport them, over a borrowed or a
 * shared connection. An instance is used once, by one thread.
 *
 * @param <T> the result of the read
 */
@NullMarked
public interface Exchange<T> {
  /** Returns the connection, to identify the server process. The guard does no I/O on it. */
  NodeConnection connection();

  /**
   * Submits the read between two checks. They are sent no later than in {@link #receive}.
   *
   * @param timeoutMillis the longest wait for the first reply to begin; 0 for the socket timeout
   */
  void submit(
      @Nullable CommandArguments before, int timeoutMillis, @Nullable CommandArguments after);

  /**
   * Waits for all replies, and returns the result of the read. A single read throws its error
   * reply, or a {@code ReplyBuilderException}, only after the replies to both checks have been
   * read.
   */
  T receive();

  /** Returns the reply to the check before the read, or null if it is not known to have arrived. */
  @Nullable Object replyBefore();

  /** Returns the reply to the check after the read, once {@link #receive} has ended. */
  @Nullable Object replyAfter();
}
