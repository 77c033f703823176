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

  /** Works like {@link #ended}, but the caller waits for replicas, and reports the result. */
  default void endedBeforeOffset(CommandArguments command, @Nullable Object reply) {
    ended(command, reply);
  }

  /** Reports that replicas have everything that the master had at this time. */
  default void replicated(long nanos) {}

  /**
   * Reports that no replica has acknowledged this thread's last writes.
   *
   * @param returned false if the caller gets an exception
   */
  default void unreplicated(boolean returned) {}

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
