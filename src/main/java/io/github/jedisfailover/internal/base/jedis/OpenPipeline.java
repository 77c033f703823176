package io.github.jedisfailover.internal.base.jedis;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.text.ServerError;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Counts the commands whose replies the application has not requested, and delivers them when it
 * closes the connection. A flush is not enough, because Redis drops the unread commands of a
 * connection that is reset. As in {@code JedisPool}, a failure is logged. Error replies are
 * ignored, unless the server's state has caused them. Not thread-safe.
 */
@NullMarked
public final class OpenPipeline {
  private static final Log log = Log.of(OpenPipeline.class);

  private static final Set<ServerError> REFUSALS =
      EnumSet.of(
          ServerError.NOREPLICAS,
          ServerError.OOM,
          ServerError.MISCONF,
          ServerError.BUSY,
          ServerError.LOADING,
          ServerError.MASTERDOWN);

  private int unread;
  private boolean due; // False if all unread commands belong to an open transaction.
  private boolean finishing;

  /** Logs that closing a connection has failed to deliver its pipeline. */
  private static void warn(RuntimeException failure) {
    log.warn(
        "A connection was closed with an open pipeline, whose commands may not have been applied ({}). To handle such failures, call sync() or closePipeline() first",
        failure.toString());
  }

  /**
   * @param queued whether the command is {@code MULTI} or waits for {@code EXEC}
   */
  public void sent(boolean queued) {
    unread++;
    due |= !queued;
  }

  /** Call this before the read, so that a thread that aborts it finds nothing to deliver. */
  public void requested(int replies) {
    unread = Math.max(0, unread - replies);
    due &= unread > 0;
  }

  /** Returns whether closing must deliver commands. */
  boolean isDue() {
    return due;
  }

  /** Forgets the commands, for example because the application has seen the connection fail. */
  public void clear() {
    requested(unread);
  }

  /**
   * Returns the replies, and logs a refusal for the server's state if the connection is closing.
   */
  public List<Object> received(List<Object> replies) {
    if (finishing) {
      for (Object reply : replies) {
        if (reply instanceof JedisDataException e && isRefusal(String.valueOf(e.getMessage()))) {
          warn(e);
          break;
        }
      }
    }
    return replies;
  }

  /** {@code EXEC} and the scripts of Redis 6.2 put other words in front of the error. */
  private static boolean isRefusal(String error) {
    return ServerError.mentionsDemotion(error)
        || Stream.of(error.split(": -?")).map(ServerError::of).anyMatch(REFUSALS::contains);
  }

  /**
   * Delivers the commands, and reads their replies.
   *
   * @param sync completes the responses of the pipeline object, if the caller knows it
   * @return false after a failure
   */
  public boolean finish(Connection connection, Runnable sync) {
    if (!due || finishing) {
      return true;
    }
    finishing = true;
    try {
      sync.run();
      if (due) {
        connection.getMany(unread);
      }
      return true;
    } catch (RuntimeException e) {
      warn(e);
      return false;
    } finally {
      finishing = false;
      clear();
    }
  }
}
