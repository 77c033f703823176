package io.github.jedisfailover.internal.client.execution.failure;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Reports that the master replied to a write, but its offset is unknown, or the next master lacks
 * it.
 */
@NullMarked
public final class UnconfirmedReplyException extends JedisConnectionException {
  private static final long serialVersionUID = 1L;

  private final transient @Nullable Object reply;

  public UnconfirmedReplyException(@Nullable Object reply, @Nullable RuntimeException cause) {
    super(
        "the master replied, but it is unknown whether any replica acknowledged the write", cause);
    this.reply = reply;
  }

  public @Nullable Object reply() {
    return reply;
  }
}
