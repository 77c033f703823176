package io.github.jedisfailover.internal.execution;

import redis.clients.jedis.exceptions.JedisConnectionException;

/** The caller waits no longer; the node may be as quick as ever. */
final class OutOfTimeException extends JedisConnectionException {
  private static final long serialVersionUID = 1L;

  OutOfTimeException(RuntimeException timeout) {
    super("No reply before the call's deadline", timeout);
  }
}
