package io.github.jedisfailover.internal.client.pool.connection;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/**
 * Checks the writes on a connection that Jedis' own code drives. The check's commands, such as
 * {@code INFO}, are sent in the packet of the writes, and their replies are read before the
 * borrower gets its last reply. Only the borrower's thread calls it.
 */
@NullMarked
public interface WriteCheck {
  /**
   * Registers a command that is about to be sent.
   *
   * @return whether it is a write that must be checked
   * @throws RuntimeException to keep the command from being sent
   */
  boolean register(CommandArguments command);

  /**
   * Appends the check's commands to a buffer that contains such a write and is about to be flushed.
   */
  void sendChecks(NodeConnection connection);

  /** Receives each reply that precedes those of the check's commands, including errors. */
  void replied(@Nullable Object reply);

  /**
   * Reads the replies to the check's commands, when no other reply is outstanding. It throws
   * nothing, and keeps the result for {@link #confirm}.
   */
  void receiveChecks(NodeConnection connection);

  /**
   * Decides whether the borrower may have its result.
   *
   * @param reply what the Jedis method returns, or the server's error
   * @throws RuntimeException if the write may be lost
   */
  void confirm(@Nullable Object reply);
}
