package io.github.jedisfailover.internal.client.pool.connection;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/**
 * Is notified of each command that the master has run, in the thread that received the reply. It
 * must not block.
 */
@FunctionalInterface
@NullMarked
public interface CommandListener {
  /** Ignores all commands. */
  CommandListener NOBODY = (command, reply) -> {};

  /**
   * Reports the end of a command.
   *
   * @param reply the raw reply; null for nil, and by default after {@link #failed}
   */
  void ended(CommandArguments command, @Nullable Object reply);

  /** Reports a command with an error or without a reply, although it may have run. */
  default void failed(CommandArguments command) {
    ended(command, null);
  }

  /** Reports a Pub/Sub message or another reply without a command. */
  default void messageReceived() {}

  /** This thread has received a reply of the master, and must not read older data afterwards. */
  default void visited() {}

  /**
   * Returns a listener for replies that have already arrived, so that one clock read serves all.
   */
  default CommandListener forArrivedReplies() {
    return this;
  }
}
