package io.github.jedisfailover.internal.base.connection;

import java.net.SocketException;
import org.jspecify.annotations.NullMarked;

/**
 * Recognizes a failure that an interrupt of the calling thread has caused, which is no evidence
 * about the server. The JDK closes a socket when a virtual thread that waits on it is interrupted.
 * The interrupt flag does not identify that case, because a call may also begin with the flag set.
 */
@NullMarked
public final class CallerInterrupt {
  /** {@link java.net.Socket} has no exception class for this, and does not localize the text. */
  private static final String MESSAGE = "Closed by interrupt";

  private CallerInterrupt() {}

  public static boolean caused(Throwable failure) {
    return Dialer.hasCause(
        failure, cause -> cause instanceof SocketException && MESSAGE.equals(cause.getMessage()));
  }
}
