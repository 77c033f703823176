package io.github.jedisfailover.internal.client.pool.connection;

import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/** Told of each command that the master has run, in the thread that got the reply. Quick. */
@FunctionalInterface
@NullMarked
public interface CommandListener {
  /** Tells nobody. */
  CommandListener NOBODY = (command, reply) -> {};

  /**
   * @param reply as the server sent it; {@code null} if there was none, or an error: the command
   *     may have been run all the same
   */
  void ended(CommandArguments command, Object reply);

  /** A message has come that no command asked for. */
  default void heardNews() {}

  /** This thread has received a reply of the master, and must not read older data afterwards. */
  default void visited() {}
}
