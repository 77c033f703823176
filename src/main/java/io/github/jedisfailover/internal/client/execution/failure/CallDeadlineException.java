package io.github.jedisfailover.internal.client.execution.failure;

import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Reports that the call's deadline has ended an attempt. It does not imply that the node is slow.
 */
@NullMarked
public final class CallDeadlineException extends JedisConnectionException {
  private static final long serialVersionUID = 1L;

  public CallDeadlineException(RuntimeException timeout) {
    super("No reply before the call's deadline", timeout);
  }
}
