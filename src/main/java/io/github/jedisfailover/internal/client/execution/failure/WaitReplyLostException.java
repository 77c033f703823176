package io.github.jedisfailover.internal.client.execution.failure;

import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/** The master has answered a write, and was lost before it could tell of its copies. */
@NullMarked
public final class WaitReplyLostException extends JedisConnectionException {
  private static final long serialVersionUID = 1L;

  private final transient Object reply;

  public WaitReplyLostException(Object reply, RuntimeException cause) {
    super(
        "the master replied, but it is unknown whether any replica acknowledged the write", cause);
    this.reply = reply;
  }

  public Object reply() {
    return reply;
  }

  /** Returns the reply to the command's caller, or throws it if it is an error. */
  @SuppressWarnings("unchecked") // It was built for that command.
  public <T> T replay() {
    if (reply instanceof JedisDataException error) {
      throw error;
    }
    return (T) reply;
  }
}
