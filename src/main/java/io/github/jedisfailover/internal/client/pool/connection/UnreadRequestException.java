package io.github.jedisfailover.internal.client.pool.connection;

import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** The connection broke before the server had read all of the request: it was certainly not run. */
@NullMarked
public final class UnreadRequestException extends JedisConnectionException {
  private static final long serialVersionUID = 1L;

  public UnreadRequestException(Throwable cause) {
    super("The server exited before it read the command", cause);
  }
}
