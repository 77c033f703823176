package io.github.jedisfailover.internal.client.execution.failure;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/** Reports that the master replied to a write, but failed before it replied to {@code WAIT}. */
@NullMarked
public final class WaitReplyLostException extends JedisConnectionException {
  private static final long serialVersionUID = 1L;

  private final transient @Nullable Object reply;

  public WaitReplyLostException(@Nullable Object reply, @Nullable RuntimeException cause) {
    super(
        "the master replied, but it is unknown whether any replica acknowledged the write", cause);
    this.reply = reply;
  }

  public @Nullable Object reply() {
    return reply;
  }

  /** Returns the reply to the command's caller, or throws it if it is an error. */
  @SuppressWarnings("unchecked") // It was built for that command.
  public <T> @Nullable T replay() {
    if (reply instanceof JedisDataException error) {
      throw error;
    }
    return (T) reply;
  }
}
