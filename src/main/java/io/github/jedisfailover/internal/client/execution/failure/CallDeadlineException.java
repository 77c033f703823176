package io.github.jedisfailover.internal.client.execution.failure;

import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** The caller waits no longer; the node may be as quick as ever. */
@NullMarked
public final class CallDeadlineException extends JedisConnectionException {
  private static final long serialVersionUID = 1L;

  public CallDeadlineException(RuntimeException timeout) {
    super("No reply before the call's deadline", timeout);
  }
}
