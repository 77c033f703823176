package io.github.jedisfailover.exceptions;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The master applied the command, but too few replicas acknowledged it in time. The write is lost
 * if the master fails before it has been replicated. A write with the default {@link
 * io.github.jedisfailover.config.Durability#REPLICATED} throws this exception after {@code
 * callTimeout}, or after {@code copyTimeout} if that is set. The client does not retry it.
 */
@NullMarked
public class NotReplicatedException extends OutcomeUnknownException {
  private static final long serialVersionUID = 1L;

  /** The number of replicas that acknowledged the write. */
  private final int copies;

  /**
   * Creates the exception.
   *
   * @param message the command, the node, the number of acknowledgements and the timeout
   * @param cause the error reply of the master, or {@code null}
   * @param copies the number of replicas that acknowledged the write before the timeout
   * @param reply what the call would have returned, or {@code null}
   */
  public NotReplicatedException(
      String message, @Nullable Throwable cause, int copies, @Nullable Object reply) {
    super(message, cause, reply);
    this.copies = copies;
  }

  /**
   * Returns the number of replicas that acknowledged the write before the timeout.
   *
   * @return fewer than the write needed
   */
  public int copies() {
    return copies;
  }
}
