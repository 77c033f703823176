package io.github.jedisfailover.internal.client.pool.connection;

import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Reports that the connection broke before the server had read the whole request, which therefore
 * did not run.
 */
@NullMarked
public final class UnreadRequestException extends JedisConnectionException {
  private static final long serialVersionUID = 1L;

  public UnreadRequestException(Throwable cause) {
    super("The server exited before it read the command", cause);
  }
}
