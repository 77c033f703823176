package io.github.jedisfailover.exceptions;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * All pooled connections to a healthy node were in use, and none became free within the pool's
 * {@code maxWait}. The command was not sent. Raise {@code maxTotal}, or hold connections for a
 * shorter time.
 */
@NullMarked
public class PoolExhaustedException extends NotAppliedException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates the exception.
   *
   * @param message the node and the use of its connections
   * @param cause the pool's exception, or {@code null}
   */
  public PoolExhaustedException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
