package io.github.jedisfailover.exceptions;

import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * No master could be used before the deadline, or too few replicas could receive a write. If a
 * wrong setting makes waiting useless, such as a password, a database number or a missing
 * permission, the exception is thrown at once. The command was not applied, so it is safe to retry.
 */
public class MasterUnavailableException extends JedisConnectionException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates the exception.
   *
   * @param message what was waited for and how long
   * @param cause the last failure, or {@code null} if there was none
   */
  public MasterUnavailableException(String message, Throwable cause) {
    super(message, cause);
  }
}
