package io.github.jedisfailover.exceptions;

import java.util.Optional;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * The command may or may not have been applied, or may not last: it was handed to the socket and no
 * reply came, or a reply came that is not sure to be kept as its {@link
 * io.github.jedisfailover.config.Durability} promises. The setting {@code retryWrites} avoids most
 * of these exceptions. For the rest, read the value back, or retry an idempotent operation.
 */
public class OutcomeUnknownException extends JedisConnectionException {
  private static final long serialVersionUID = 1L;

  private final transient Object reply; // of any type

  /**
   * Without a reply.
   *
   * @param message command, node and what broke
   * @param cause the I/O failure
   */
  public OutcomeUnknownException(String message, Throwable cause) {
    this(message, cause, null);
  }

  /**
   * With the reply that is not sure to be kept.
   *
   * @param message command, node and what is missing
   * @param cause the I/O failure, or {@code null} if there was none
   * @param reply what the call would have returned, or {@code null}
   */
  public OutcomeUnknownException(String message, Throwable cause, Object reply) {
    super(message, cause);
    this.reply = reply;
  }

  /**
   * What the master answered, so that an element that was taken from a list is not lost with the
   * exception. The master may be replaced by one that does not know of it.
   *
   * @return what the call would have returned; empty if no reply came, or nil
   */
  public Optional<Object> reply() {
    return Optional.ofNullable(reply);
  }
}
